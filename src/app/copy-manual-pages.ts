// Alerts are not shared records, and `state copy` leaves them to their senders. A manual page has no sender.
import { isFromSource } from '../alerts/durable/alert-rows.ts';
import { isManualPage } from '../alerts/sources/manual-page.ts';
import { messageOf } from '../base/errors.ts';
import type { StateCopy } from '../cli/state-copy.ts';
import { LabelInterner } from '../labels/interner.ts';
import { parseTexts } from '../labels/pairs-json.ts';
import type { AlertRow, Change, StoredState } from '../state/change.ts';
import { readLiveAlerts } from '../state/sqlite/read-store.ts';
import { stateFile } from '../state/state-files.ts';

/** Safe while a server is running. Never throws, because an unreadable alert must not prevent a backup of the silences. */
export function readManualPages(directory: string, unread: StateCopy['unread']): AlertRow[] {
  const interner = new LabelInterner();
  const pages: AlertRow[] = [];
  try {
    for (const row of readLiveAlerts(stateFile(directory))) {
      if (!isFromSource(row)) continue;
      const annotations = interner.annotations(parseTexts(row.annotations));
      if (isManualPage({ annotations })) pages.push(row);
    }
  } catch (error) {
    unread(`manual pages: ${messageOf(error)}`);
  }
  return pages;
}

/**
 * Adds the pages that the destination has never had. It had those that were sent since its first run, so if one of them is
 * missing, it has been resolved.
 */
export function addManualPages(
  pages: readonly AlertRow[],
  { alerts, lives }: Pick<StoredState, 'alerts' | 'lives'>,
): Change[] {
  const firstRunMs = lives[0]?.beganMs ?? Infinity;
  const missing = new Map(
    pages.filter(({ times }) => times.starts < firstRunMs).map((row) => [row.labels, row]),
  );
  if (missing.size === 0) return [];
  let lastId = 0;
  for (const { id, labels } of alerts) {
    missing.delete(labels);
    lastId = Math.max(lastId, id);
  }
  return Array.from(missing.values(), (row) => ({ kind: 'alert', row: { ...row, id: ++lastId } }));
}
