import type { AlertRow, Change } from '../change.ts';
import { notificationValues, recordValues, silenceValues, type Value } from './record-rows.ts';

const put = (table: string, columns: number, known: 'REPLACE' | 'IGNORE' = 'REPLACE'): string =>
  `INSERT OR ${known} INTO ${table} VALUES (${Array(columns).fill('?').join()})`;

export const STATEMENTS = {
  silence: put('silence', 6),
  silenceGone: 'DELETE FROM silence WHERE id = ?',
  notification: put('notification', 12),
  notificationGone:
    'DELETE FROM notification WHERE group_key = ? AND receiver = ? AND integration = ? AND idx = ?',
  record: `INSERT INTO record VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT(kind, id) DO UPDATE
    SET version = excluded.version, expires = excluded.expires, body = excluded.body, crc = excluded.crc
    WHERE excluded.version >= version`,
  recordGone: 'DELETE FROM record WHERE kind = ? AND id = ?',
  alert: put('alert', 12),
  alertIfNew: put('alert', 12, 'IGNORE'),
  alertsResent: 'INSERT OR IGNORE INTO alert_resent SELECT value FROM json_each(?)',
  alertGone: 'DELETE FROM alert WHERE id = ?',
  group: put('alert_group', 6),
  groupGone: 'DELETE FROM alert_group WHERE id = ?',
  groupsGone: 'DELETE FROM alert_group',
  part: put('alert_part', 3),
  partGone: 'DELETE FROM alert_part WHERE fingerprint = ?',
  partsGone: 'DELETE FROM alert_part',
  silencesGone: 'DELETE FROM silence',
  notificationsGone: 'DELETE FROM notification',
  recordsGone: 'DELETE FROM record',
  alertsGone: 'DELETE FROM alert',
  number: put('meta', 2),
  alive:
    'INSERT INTO life(id, began, alive) VALUES (?1, ?2, ?2) ON CONFLICT(id) DO UPDATE SET alive = ?2',
  closed: 'UPDATE life SET closed = 1 WHERE id = ?',
} as const;

/** A statement and its parameters. Arrays are copied to a worker twice as fast as objects. */
export type Call = readonly [name: keyof typeof STATEMENTS, ...values: Value[]];

const CLEAR_CALLS: readonly Call[] = [
  ['silencesGone'],
  ['notificationsGone'],
  ['recordsGone'],
  ['alertsGone'],
  ['groupsGone'],
  ['partsGone'],
];

/** `life` is the `ProcessRun.id` of the writing process. */
export function callsOf(change: Change, life: number): readonly Call[] {
  switch (change.kind) {
    case 'alert':
      return [alertCall(change.row, life)];
    case 'alerts-resent':
      return [['alertsResent', JSON.stringify(change.ids)]];
    case 'alert-gone':
      return [['alertGone', change.id]];
    case 'silence':
      return [['silence', ...silenceValues(change.record)]];
    case 'silence-gone':
      return [['silenceGone', change.id]];
    case 'notification':
      return [['notification', ...notificationValues(change.record)]];
    case 'notification-gone': {
      const { groupName, integration, index } = change.id.receiver;
      return [['notificationGone', change.id.groupKey, groupName, integration, index]];
    }
    case 'record':
      return [['record', ...recordValues(change.record)]];
    case 'record-gone':
      return [['recordGone', change.of.kind, change.of.id]];
    case 'group': {
      const { id, route, grouping, labels, nextFlush, last } = change.row;
      return [['group', id, route, grouping, labels, nextFlush, last]];
    }
    case 'group-gone':
      return [['groupGone', change.id]];
    case 'groups-gone':
      return [['groupsGone'], ['partsGone']];
    case 'part': {
      const { fingerprint, updated, routes } = change.row;
      if (routes.length === 0) return [['partGone', fingerprint]];
      return [['part', fingerprint, updated, JSON.stringify(routes)]];
    }
    case 'cleared':
      return CLEAR_CALLS;
    case 'number':
      return [['number', change.name, change.value]];
    case 'alive':
      return [['alive', life, change.atMs]];
    case 'closed':
      return [['closed', life]];
  }
}

function alertCall({ id, labels, annotations, url, times }: AlertRow, life: number): Call {
  const { starts, ends, updated, timeout, resent, notified, detail } = times;
  const flags = [Number(timeout), Number(resent), Number(notified)] as const;
  return ['alert', id, labels, annotations, url, starts, ends, updated, ...flags, detail, life];
}
