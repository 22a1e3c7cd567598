import { flag, type Infer, model, optional, string } from './schema.ts';

export const outOfScopeSchema = model(
  'OutOfScope',
  'Set only for a responder whose grants exclude an alert, or all alerts of a group. The client may not act on them.',
  () => ({
    canRespond: flag(
      'A reassignment still lets it acknowledge, escalate and reassign, but not silence or resolve.',
    ),
    owner: optional(
      string(),
      'With `canRespond`: the labels that contradict its grants, such as `team="db"`.',
    ),
  }),
);
export type OutOfScope = Infer<typeof outOfScopeSchema>;

export const silenceOutOfScope = (): ReturnType<typeof flag> =>
  flag('Set only for a responder whose grants do not allow it to change this silence.');
