import { DAY_MS } from '../../../base/duration.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { stub } from '../../../base/testing/stub.ts';
import { testFlags } from '../../../base/testing/test-flags.ts';
import { UTC } from '../../../go/zones/location.ts';
import { Zones } from '../../../go/zones/zones.ts';
import { RecordCollection } from '../../../cluster/records/record-collection.ts';
import type { Records } from '../../../cluster/records/records.ts';
import type { ReceiverConfig } from '../../../receivers/schema.ts';
import type { RecordKind } from '../../../state/records/record-kind.ts';
import { OVERRIDE_KIND, type Override } from '../override-kind.ts';
import { Overrides } from '../overrides.ts';
import { Roster } from '../roster.ts';

export const START_MS = Date.parse('2027-01-04T09:00:00Z');

interface OverridesLab {
  readonly clock: ManualClock;
  readonly records: RecordCollection<Override>;
  readonly overrides: Overrides;
}

export function overridesLab(save = (): Promise<boolean> => Promise.resolve(true)): OverridesLab {
  const clock = new ManualClock(START_MS);
  const journal = { save, keep: () => undefined, remove: () => undefined };
  const collection = <T>(kind: RecordKind<T>): RecordCollection<T> =>
    new RecordCollection(kind, journal, () => undefined);
  const records = collection(OVERRIDE_KIND);
  const all = stub<Records>({
    collection: (kind) => (kind.name === OVERRIDE_KIND.name ? records : collection(kind)) as object,
  });
  return { clock, records, overrides: new Overrides(all, clock, testFlags()) };
}

/** Weekly rotations from `START_MS`, with members separated by spaces. Steps of the first schedule name `namedPeople`. */
export function rosterOf(
  overrides: Overrides,
  rotations: Readonly<Record<string, string>>,
  namedPeople: readonly string[] = [],
): Roster {
  const schedules = Object.entries(rotations).map(([name, members]) => ({
    name,
    location: 'UTC',
    matchers: [],
    hasCalendarFeeds: false,
    substitutes: [],
    rotations: [
      {
        startLocalMs: START_MS,
        endLocalMs: undefined,
        everyMs: 7 * DAY_MS,
        members: members.split(' '),
        activeTimeIntervals: [],
      },
    ],
  }));
  const receivers = namedPeople.map((person) =>
    stub<ReceiverConfig>({
      name: person,
      integrations: [],
      onCall: { schedule: schedules[0]?.name ?? '', suffix: '', next: false, person },
    }),
  );
  const config = { receivers, timeIntervals: new Map(), extensions: { schedules } };
  return new Roster(config, new Zones(() => UTC), overrides);
}
