import { array, flag, type Infer, model, oneOf, optional, string, timestamp } from './schema.ts';

/** In characters. The note is part of every page, including an SMS. */
export const MAX_NOTE_LENGTH = 200;

export const reassignmentTargetSchema = model(
  'ReassignmentTarget',
  'A team or person that alerts can be reassigned to.',
  () => ({
    kind: oneOf(['team', 'person']),
    name: string('For a team, its schedule or, without one, its receiver.'),
  }),
);
export type ReassignmentTarget = Infer<typeof reassignmentTargetSchema>;

export const targetsResponseSchema = model('TargetsResponse', 'The possible targets.', () => ({
  targets: array(reassignmentTargetSchema, 'Teams, then people, each sorted by name.'),
}));
export type TargetsResponse = Infer<typeof targetsResponseSchema>;

export const reassignedSchema = model('Reassigned', 'The last reassignment of alerts.', () => ({
  to: reassignmentTargetSchema,
  by: string(),
  note: optional(string()),
  at: timestamp('When the alerts were reassigned, or when they returned.'),
  hasReturned: flag('The target did not acknowledge them, so their own team is paged again.'),
  people: array(string(), 'Who can acknowledge and escalate them outside their scope.'),
}));
export type Reassigned = Infer<typeof reassignedSchema>;

export const REASSIGNMENT_OBSTACLES = ['muted', 'current', 'nobody'] as const;
export type ReassignmentObstacle = (typeof REASSIGNMENT_OBSTACLES)[number];

export function obstacleText(obstacle: ReassignmentObstacle, { name }: ReassignmentTarget): string {
  switch (obstacle) {
    case 'muted':
      return 'nothing to reassign: the alerts have resolved, are muted or have no receiver with escalation';
    case 'current':
      return `nothing to reassign: ${name} already has the alerts`;
    case 'nobody':
      return `not reassigned: ${name} has nobody else to page now; choose another team or person`;
  }
}
