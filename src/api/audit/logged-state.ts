import type { Flags } from '../../base/flags/flags.ts';
import type { AuditedState } from '../../contract/audit.ts';

/** In characters. */
const MAX_LENGTH = 2000;
/** Text that cannot be mistaken for the end of a value. */
const UNQUOTED = /^[^,"{}]+$/;

/**
 * The state before or after an action, as the value of a log field. It is JSON only in the JSON format: logfmt is read by
 * people, and would escape each of its quotes.
 */
export function loggedState(state: AuditedState, format: Flags['logFormat']): string {
  const text = format === 'json' ? JSON.stringify(state) : formatState(state);
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}

/** `matchers: {alertname=DiskFull}, createdBy: ann`. Omits empty values. */
function formatState({ matcherSets, ...fields }: AuditedState): string {
  const sets = matcherSets?.map((set) =>
    set.map(({ name, operator, value }) => formatValue(name) + operator + formatValue(value)),
  );
  const matchers = sets?.map((set) => `{${set.join(', ')}}`).join(' or ');
  const values = Object.entries(fields)
    .filter(([, value]) => value !== '')
    .map(([name, value]) => [name, formatValue(value)]);
  return [['matchers', matchers], ...values]
    .filter(([, text]) => text !== undefined && text !== '{}')
    .map((pair) => pair.join(': '))
    .join(', ');
}

function formatValue(value: unknown): string {
  return typeof value === 'string' && UNQUOTED.test(value) ? value : JSON.stringify(value);
}
