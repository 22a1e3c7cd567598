import { describe, expect, it } from '@jest/globals';
import { msToNs, type SilenceRecord } from '../../state/records/records.ts';
import { PLANNED_ANNOTATION } from './query.ts';
import { aRecord, aSilence, openSilences } from './testing/a-silence.ts';
import type { SilenceInput } from './validate.ts';

const NOW = 1500;
const FULL =
  /silences exceed their share of the heap: \d+ KiB \(limit for this author: \d+ KiB\); expire silences/;

describe('the heap share of silences', () => {
  /** Nine of these fit, and nineteen can be loaded. */
  const comment = 'x'.repeat(9000);
  const limits = { shareBytes: 100_000, maxLoadedBytes: 200_000, retentionMs: 1e6 };
  const stored = (id: string, endsAtMs: number, over: Partial<SilenceRecord> = {}): SilenceRecord =>
    aRecord({ id, comment, endsAtNs: msToNs(endsAtMs), expiresAtNs: msToNs(1e6), ...over });
  const active = (count: number): SilenceRecord[] =>
    Array.from({ length: count }, (_, i) => stored(`active-${i}`, 2000));

  it('rejects the silences of a script, and leaves room for those of people', async () => {
    const { silences, registry } = openSilences(limits);
    const results = await Promise.allSettled(
      Array.from({ length: 200 }, () => silences.set(aSilence({ createdBy: 'script' }), NOW)),
    );
    expect(results.at(-1)).toMatchObject({
      reason: { code: 'invalid', message: expect.stringMatching(FULL) },
    });
    expect(silences.size).toBe(100);
    await silences.set(aSilence({ createdBy: 'alice' }), NOW);
    expect(await registry.metrics()).toContain('heap_limited_total{action="rejected"} 100');
  });

  it('leaves room for a person after an import with many authors', async () => {
    const { silences } = openSilences(limits);
    for (let i = 0; i < 200; i++)
      await silences.set(aSilence({ createdBy: `user-${i % 20}` }), NOW).catch(() => undefined);
    expect(silences.size).toBeLessThan(200);
    await silences.set(aSilence({ createdBy: 'alice' }), NOW);
  });

  it('counts the alternatives of a regular expression once, and not its program', async () => {
    const hosts = (first: number): SilenceInput => {
      const names = Array.from({ length: 50 }, (_, i) => `worker${first + i}`);
      const value = `(${names.join('|')})(:[0-9]+)?`;
      return aSilence({ matcherSets: [[{ operator: '=~', name: 'instance', value }]] });
    };
    const { silences } = openSilences(limits);
    for (const first of [1000, 2000, 3000, 4000, 4000]) await silences.set(hosts(first), NOW);
    await expect(silences.set(hosts(5000), NOW)).rejects.toThrow(FULL);
  });

  describe.each(['the disk', 'a peer'])('exceeded by silences from %s at startup', (origin) => {
    function start(endsAtMs: number): ReturnType<typeof openSilences> {
      const opened = openSilences(limits);
      const records = Array.from({ length: 150 }, (_, i) =>
        stored(`old-${i}`, endsAtMs, { comment: '' }),
      );
      for (const record of records) opened.journal.keep(record);
      opened.silences.restore(origin === 'the disk' ? records : [], NOW);
      for (const record of records) opened.silences.merge(record, NOW);
      return opened;
    }

    it.each([
      ['active', 2000],
      ['expired', 1100],
    ])('keeps all %s ones, and accepts new ones', async (_state, endsAtMs) => {
      const { silences, journal, logger } = start(endsAtMs);
      for (const createdBy of ['me', 'alice']) await silences.set(aSilence({ createdBy }), NOW);
      expect([silences.size, journal.records.size, logger.lines]).toEqual([152, 152, []]);
    });

    it('does not grow with later silences of a peer, and logs and counts what it deletes', async () => {
      const { silences, logger, registry } = start(1100);
      const later = { comment: '', updatedAtNs: msToNs(NOW) };
      for (let i = 0; i < 50; i++) silences.merge(stored(`new-${i}`, 2000, later), NOW);
      expect(silences.size).toBeLessThan(160);
      expect(await registry.metrics()).toContain(`{action="deleted"} ${200 - silences.size}`);
      expect(logger.lines).toMatchObject([{ level: 'warn', fields: { share: 'silences' } }]);
    });
  });

  it('counts Chinese text twice', async () => {
    const { silences } = openSilences(limits);
    await expect(silences.set(aSilence({ comment: '维'.repeat(50_000) }), NOW)).rejects.toThrow(
      FULL,
    );
    await silences.set(aSilence({ comment: 'é'.repeat(50_000) }), NOW);
  });

  it('deletes the oldest expired silences, but no active one and no skipped maintenance window', async () => {
    const { silences, journal } = openSilences(limits);
    const skipped = stored('skipped', 1001, { annotations: { [PLANNED_ANNOTATION]: 'backup' } });
    const expired = [stored('new', 1400), stored('old', 1100), stored('middle', 1200)];
    for (const record of [skipped, ...expired, ...active(5)]) silences.merge(record, NOW);
    await silences.set(aSilence({ comment }), NOW);
    const kept = ['skipped', 'new', ...active(5).map(({ id }) => id), 's1'];
    expect([...silences.records()].map(({ id }) => id)).toEqual(kept);
    expect([...journal.records.keys()]).toEqual(kept);
    expect(silences.merge(stored('old', 1100), NOW)).toBe(false);
  });

  it('does not let a peer that missed an expiry revive the deleted silence', async () => {
    const { silences } = openSilences(limits);
    for (const record of active(9)) silences.merge(record, NOW);
    await silences.expire('active-0', NOW);
    await silences.set(aSilence({ comment }), NOW);
    expect(silences.get('active-0', NOW)).toBeUndefined();
    expect(silences.merge(stored('active-0', 2000), NOW)).toBe(false);
  });

  it('loads what fits of an overfilled store, reports the rest and leaves it on disk', () => {
    const { silences, journal, logger } = openSilences(limits);
    const own = stored('own', 2000, { createdBy: 'alice', comment: 'disk swap' });
    const records = [stored('ended', 1100), ...active(50), stored('ended too', 1100), own];
    for (const record of records) journal.keep(record);
    silences.restore(records, NOW);
    expect([silences.size, journal.records.size]).toEqual([20, 53]);
    expect(silences.get('own', NOW)?.state).toBe('active');
    expect(logger.lines.at(-1)).toMatchObject({
      level: 'error',
      fields: { skipped: 33, loaded: 20, mostly_created_by: 'me' },
    });
  });
});
