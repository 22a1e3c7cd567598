import {
  array,
  flag,
  type Infer,
  integer,
  model,
  oneOf,
  optional,
  string,
  timestamp,
} from './schema.ts';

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

export const REASSIGNMENT_KINDS = ['reassigned', 'givenBack', 'returned'] as const;

export const reassignedSchema = model('Reassigned', 'The last reassignment of alerts.', () => ({
  kind: oneOf(
    REASSIGNMENT_KINDS,
    '`givenBack`: a user has reassigned the alerts to their own team. `returned`: the target did not acknowledge them.',
  ),
  to: reassignmentTargetSchema,
  holder: string('The team or person that is paged for the alerts now.'),
  alerts: optional(integer(), 'Number of alerts that it applies to. Omitted if that is all.'),
  by: string(),
  note: optional(string(), 'Omitted once the alerts have returned unanswered.'),
  at: timestamp('When the alerts were reassigned, or when they returned.'),
  hasReturned: flag('The target did not acknowledge them, so their own team is paged again.'),
  people: array(string(), 'Who can acknowledge and escalate them outside their scope.'),
}));
export type Reassigned = Infer<typeof reassignedSchema>;

export const othersAlertsSchema = model(
  'OthersAlerts',
  "Alerts that are another team's or person's because of a reassignment.",
  () => ({ holder: string(), alerts: array(string(), 'Fingerprints.') }),
);
export type OthersAlerts = Infer<typeof othersAlertsSchema>;

export const reassignedOutsideSchema = model(
  'ReassignedOutside',
  'Alerts that a filter omits, although they were reassigned to a team that it selects.',
  () => ({
    team: string(),
    receiver: string('Pass as `receiver` to list them.'),
    alerts: integer(),
  }),
);
export type ReassignedOutside = Infer<typeof reassignedOutsideSchema>;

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
