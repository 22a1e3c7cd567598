/** Separate from `audit.ts`, so that the web UI can import the list without bundling zod. */
export const AUDIT_ACTIONS = [
  'silence created',
  'silence changed',
  'silence expired',
  'alerts acknowledged',
  'acknowledgement changed',
  'acknowledgement withdrawn',
  'configuration reloaded',
  'receiver tested',
  'expected alert forgotten',
  'alert resolved',
  'override created',
  'override changed',
  'override deleted',
  'shift confirmed',
  'alert escalated',
  'alert returned',
  'team paged',
] as const;
export type AuditAction = (typeof AUDIT_ACTIONS)[number];

/** The action as shown to people. JSON and CSV have the `outcome` instead. */
export function describeAction(action: AuditAction, error: string | undefined): string {
  return action === 'configuration reloaded' && error !== undefined
    ? 'configuration reload rejected'
    : action;
}
