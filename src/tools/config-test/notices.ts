// Test files refer to shift notices as to alerts: `notice:NAME`, and `unconfirmed:NAME` for the report of an overdue check.
import type { Config } from '../../config/config.ts';
import type { Pairs } from '../../labels/pairs.ts';
import { NOTICE_ALERT_NAMES } from '../../on-call/messages/notices/messages.ts';
import type { ShiftNotices } from '../../on-call/messages/notices/shift-notices.ts';

export function noticeNames({ extensions }: Config): readonly string[] {
  return (extensions?.schedules ?? [])
    .flatMap(({ notices = [] }) => notices)
    .flatMap(({ name, confirm }) => [
      `notice:${name}`,
      ...(confirm ? [`unconfirmed:${name}`] : []),
    ]);
}

/** Undefined for any other alert. */
export function noticeNameOf(labels: Pairs): string | undefined {
  const [kind] =
    Object.entries(NOTICE_ALERT_NAMES).find(([, name]) => name === labels.get('alertname')) ?? [];
  return kind && `${kind}:${labels.get('notice')}`;
}

/** Confirms every check of this name. @throws if none is unconfirmed */
export async function confirmChecks(notices: ShiftNotices, name: string): Promise<void> {
  const checks = notices.schedules
    .flatMap((schedule) => notices.checks(schedule))
    .filter(({ config, status }) => `notice:${config.name}` === name && status !== 'confirmed');
  if (checks.length === 0) throw new Error(`${JSON.stringify(name)} has no check to confirm`);
  for (const check of checks) await notices.confirm(check, { by: check.shift.member, via: 'link' });
}
