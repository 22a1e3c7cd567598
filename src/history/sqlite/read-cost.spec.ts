import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { DAY_MS, HOUR_MS } from '../../base/duration.ts';
import type { HistoryEvent } from '../history-event.ts';
import { routeMarker } from '../markers.ts';
import { did, ends, EVERY_AUDIT, EVERY_FIRING, EVERY_FLUSH } from '../testing/events.ts';
import { fingerprint, fires, flushed } from '../testing/events.ts';
import { HistoryFile } from './history-file.ts';

/** Counts the reads of the calling thread, so that a busy host does not change the result. */
const IO_FILE = '/proc/thread-self/io';
const NOW_MS = 100 * DAY_MS;
const TEXT = JSON.stringify({ text: 'x'.repeat(300) });
const DETAIL = JSON.stringify({ perAlert: {}, groupKey: 'x'.repeat(300) });
const LAST_HOUR = { fromMs: NOW_MS - HOUR_MS, toMs: NOW_MS };

const bytesRead = (): number => Number(/rchar: (\d+)/.exec(readFileSync(IO_FILE, 'utf8'))?.[1]);

/** Twenty alerts, flushes and audit entries in the hour before `endMs`, and new IDs for twenty routes. */
function hourOfEvents(endMs: number): readonly HistoryEvent[] {
  return Array.from({ length: 20 }, (_, i) => {
    const [atMs, key] = [endMs - HOUR_MS + 1000 * i, `{}/{team="${i}"}`];
    return [
      { ...fires(atMs, atMs), annotations: TEXT },
      flushed('group', atMs, [1], { detail: DETAIL }),
      ends(atMs, atMs + 1),
      did('ack', atMs, { detail: TEXT }),
      routeMarker({ id: `${key}/${endMs}`, key, groupBy: [] }, atMs),
    ];
  }).flat();
}

(existsSync(IO_FILE) ? describe : describe.skip)(
  'a history of 500 hours, indexed after an upgrade',
  () => {
    const directory = mkdtempSync(join(tmpdir(), 'tocsin-history-'));
    const path = join(directory, 'history.db');
    const limits = { retentionMs: 62 * DAY_MS, maxBytes: 2 ** 30, maxFlushes: 1e6 };
    const clock = { now: () => NOW_MS, monotonic: () => 0 };
    const file = new HistoryFile({ path, limits }, clock, () => undefined);

    function append(events: readonly HistoryEvent[]): void {
      file.append({ index: 0, events });
      file.close();
    }

    beforeAll(() => {
      const hours = Array.from({ length: 500 }, (_, i) =>
        hourOfEvents(NOW_MS - (499 - i) * HOUR_MS),
      );
      append([fires(1, NOW_MS - 50 * DAY_MS), ...hours.flat()]);
      using db = new DatabaseSync(path);
      for (const name of ['firing_span', 'marker_route', 'marker_route_at', 'marker_other_at'])
        db.exec(`DROP INDEX ${name}`);
      db.exec('CREATE INDEX firing_ends ON firing(ends) WHERE ends IS NOT NULL');
      append([]);
    });
    afterAll(() => {
      file.close();
      rmSync(directory, { recursive: true, force: true });
    });

    const alert = { groups: ['group'], fingerprint: fingerprint(1), limit: 500 };
    const team = { equalities: ['team="3"'], unmatched: [] };
    const queries: Readonly<Record<string, readonly [number, () => readonly unknown[]]>> = {
      flushes: [20, () => file.flushes({ ...EVERY_FLUSH, ...LAST_HOUR }).rows],
      notifications: [0, () => file.notifications({ ...LAST_HOUR, before: undefined }).rows],
      'flushes of an alert': [20, () => file.alertFlushes({ ...alert, ...LAST_HOUR })],
      firings: [21, () => file.firings({ ...EVERY_FIRING, ...LAST_HOUR }).rows],
      'firings for peers': [
        21,
        () => file.firings({ ...EVERY_FIRING, ...LAST_HOUR, byFingerprint: true }).rows,
      ],
      'audit entries': [20, () => file.audit({ ...EVERY_AUDIT, ...LAST_HOUR }).rows],
      markers: [0, () => file.markers(0)],
      routes: [1, () => file.routes({ ...team, fromMs: LAST_HOUR.fromMs })],
    };

    it.each(Object.entries(queries))(
      'reads under 300 KB for the %s of the last hour',
      (_, [count, query]) => {
        file.close();
        file.size();
        const before = bytesRead();
        expect(query()).toHaveLength(count);
        expect(bytesRead() - before).toBeLessThan(300_000);
      },
    );
  },
);
