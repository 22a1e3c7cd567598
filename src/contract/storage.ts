import { array, type Infer, model, oneOf, string, timestamp } from './schema.ts';

/** Response headers with the `stores` and the `replication` of `UnsavedChanges`. */
export const UNSAVED_HEADER = 'x-tocsin-unsaved';
export const REPLICATION_HEADER = 'x-tocsin-replication';

export const unsavedChangesSchema = model(
  'UnsavedChanges',
  'Recent changes are in effect, but not saved. They are written when the storage recovers.',
  () => ({
    stores: array(oneOf(['disk', 'database']), 'The stores that lack the changes.'),
    since: timestamp(),
    replication: oneOf(
      ['complete', 'partial', 'none'],
      'Whether changes are sent to all other replicas, to some, or to none.',
    ),
  }),
);
export type UnsavedChanges = Infer<typeof unsavedChangesSchema>;
export type Replication = UnsavedChanges['replication'];

export const storageProblemSchema = model(
  'StorageProblem',
  'A store whose writes fail or are overdue.',
  () => ({
    store: oneOf(['disk', 'database', 'history'], '`history` includes the audit log.'),
    since: timestamp(),
    error: string(),
  }),
);
export type StorageProblem = Infer<typeof storageProblemSchema>;
