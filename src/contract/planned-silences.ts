import * as z from 'zod/mini';
import { formattedMatcherSchema } from './common.ts';
import {
  array,
  described,
  type Infer,
  model,
  oneOf,
  optional,
  string,
  timestamp,
} from './schema.ts';
import { silenceOutOfScope } from './scope.ts';

/** The controller validates the keys with the schema of the extensions file, which needs the matcher parser. */
export const plannedRequest = described(
  z.looseObject({}),
  'The keys of an item of `silences` in the extensions file, except `name`.',
);

export const plannedOccurrenceSchema = model(
  'PlannedOccurrence',
  'One period during which a planned silence is active.',
  () => ({
    id: string(
      'The silence ID. The silence is created a day ahead; expiring this ID skips the occurrence, even before then.',
    ),
    startsAt: timestamp(),
    endsAt: optional(timestamp(), 'Omitted if it lasts until it is removed.'),
    state: oneOf(['active', 'pending', 'skipped', 'replaced']),
    replacedBy: optional(
      string(),
      'The ID of the unexpired silence that an edit has put in its place.',
    ),
  }),
);
export type PlannedOccurrence = Infer<typeof plannedOccurrenceSchema>;

export const plannedSilenceViewSchema = model(
  'PlannedSilenceView',
  'A recurring, scheduled or permanent silence.',
  () => ({
    name: string(),
    source: oneOf(['file', 'api']),
    matchers: array(formattedMatcherSchema),
    timeIntervals: optional(array(string()), 'The time intervals during which it recurs.'),
    comment: string(),
    createdBy: string(),
    outOfScope: silenceOutOfScope(),
    next: array(
      plannedOccurrenceSchema,
      'At most two current or upcoming occurrences within a year.',
    ),
  }),
);
export type PlannedSilenceView = Infer<typeof plannedSilenceViewSchema>;

export const plannedSilencesResponseSchema = model(
  'PlannedSilencesResponse',
  'A list of planned silences.',
  () => ({
    planned: array(plannedSilenceViewSchema, 'Those from the extensions file first.'),
  }),
);
export type PlannedSilencesResponse = Infer<typeof plannedSilencesResponseSchema>;
