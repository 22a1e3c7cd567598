import { describe, expect, it } from '@jest/globals';
import type { SectionDocs } from '../../src/base/schema/key-docs.ts';
import { SeededRandom } from '../../src/base/testing/seeded-random.ts';
import { contentOf } from '../../src/go/http-client/http-sender.ts';
import { Pairs } from '../../src/labels/pairs.ts';
import type { FlushedAlert, Notification } from '../../src/notify/notifier.ts';
import { importFromKind } from '../../src/receivers/import-from-kind.ts';
import { RECEIVER_KINDS } from '../../src/receivers/kinds.ts';
import { aFlushedAlert, aNotification } from '../../src/receivers/testing/notifications.ts';
import { CASES, type ServiceCase } from './cases.ts';
import { Lab } from './lab.ts';
import { ADDRESS_KEYS, type Field, TEMPLATED_FIELDS } from './templated-fields.ts';

const SEED = 152;
const RANDOM_CASES = 20;
const NAME = 'HostDown';
/** The value of a field's annotation in each of two alerts. Values that differ are missing from `.CommonAnnotations`. */
const BLANKS = [
  ['', ''],
  [' ', ' '],
  ['\n\t ', '\n\t '],
  ['db1', 'db2'],
] as const;

/** By the number of a field. */
type Blanks = ReadonlyMap<number, (typeof BLANKS)[number]>;

interface Variant extends ServiceCase {
  readonly settings: object;
  readonly fields: readonly number[];
}

interface Outcome {
  readonly isSent: boolean;
  /** The last request. */
  readonly body: string;
  readonly namesAlert: boolean;
  readonly warnings: number;
}

const VARIANTS = RECEIVER_KINDS.flatMap((kind): readonly Variant[] => {
  let count = 0;
  const field: Field = (valid = '{{ .CommonLabels.alertname }}') =>
    `{{ if .CommonAnnotations.blank_${++count} }}{{ .CommonAnnotations.value_${count} }}{{ else }}${valid}{{ end }}`;
  const base = CASES.find((each) => each.kind === kind);
  if (base === undefined) throw new Error(`${kind} has no setup`);
  return TEMPLATED_FIELDS[kind](field).map((settings, i) => ({
    ...base,
    name: `variant ${i + 1}`,
    item: { ...base.item, ...settings, send_resolved: true },
    settings,
    fields: Array.from(JSON.stringify(settings).matchAll(/blank_(\d+)/g), ([, n]) => Number(n)),
  }));
});

/** A new group. Its labels do not name the alert. */
function notificationOf(id: number, status: FlushedAlert['status'], blanks: Blanks): Notification {
  const alerts = ([0, 1] as const).map((i) => {
    const { alert } = aFlushedAlert(status, { alertname: NAME, cluster: `c${id}`, host: `db${i}` });
    const entries = [...blanks].flatMap(([field, values]) => [
      [`blank_${field}`, 'true'] as const,
      [`value_${field}`, values[i]] as const,
    ]);
    return { status, alert: { ...alert, annotations: Pairs.of(Object.fromEntries(entries)) } };
  });
  const groupLabels = Pairs.of({ cluster: `c${id}` });
  const groupKey = `{}:{cluster="c${id}"}`;
  return aNotification({ groupKey, groupLabels, alerts, idempotencyKey: `${id} ${status}` });
}

/** Makes one attempt, then waits for the service's rate limit. */
async function send(lab: Lab, notification: Notification, kind: string): Promise<Outcome> {
  let [body, warnings] = ['', 0];
  lab.fault = (request, respond) => {
    body = contentOf(request.body).bytes.toString();
    return Promise.resolve(respond());
  };
  const before = new Set(lab.service.shown);
  const sending = lab.send({ ...notification, addWarning: () => warnings++ });
  await lab.clock.advance(kind === 'email' ? 6000 : 0);
  const result = await sending;
  if (kind !== 'email') await lab.clock.advance(61_000);
  const shown = lab.service.shown.filter((each) => !before.has(each));
  return {
    isSent: result?.kind === 'sent',
    body,
    // A service that keeps incidents closes them by key.
    namesAlert: shown.some(({ text, state }) => state === 'resolved' || text.includes(NAME)),
    warnings: warnings + (result?.kind === 'sent' ? (result.warnings?.length ?? 0) : 0),
  };
}

describe.each(VARIANTS)('$kind, $name', (variant) => {
  const { kind, fields } = variant;

  /** Sends a firing and a resolved message for each case, with and without the fallback, and lists the violations. */
  async function check(
    cases: readonly Blanks[],
    isNameRequired: boolean,
  ): Promise<readonly string[]> {
    const [lab, control] = [new Lab(variant), new Lab(variant, { fallback: false })];
    const violations: string[] = [];
    for (const [id, blanks] of cases.entries()) {
      // A resolution is trivially accepted for an incident that was never created.
      let isAccepted = true;
      for (const status of ['firing', 'resolved'] as const) {
        const notification = notificationOf(id, status, blanks);
        const sent = await send(lab, notification, kind);
        const asRendered = await send(control, notification, kind);
        isAccepted &&= asRendered.isSent;
        const report = (problem: string): number =>
          violations.push(`${problem}: ${status} ${JSON.stringify([...blanks])} ${sent.body}`);
        if (!sent.isSent) report('rejected');
        if (!sent.namesAlert && (isNameRequired || !asRendered.isSent)) report('no alert name');
        if (isAccepted && sent.body !== asRendered.body) report('changed needlessly');
        if (!asRendered.isSent && sent.warnings === 0) report('replaced without a warning');
      }
    }
    return violations;
  }

  it('names the alert whichever field is blank', async () => {
    const cases = fields.flatMap((field) => BLANKS.map((values) => new Map([[field, values]])));
    expect(await check([new Map(), ...cases], true)).toEqual([]);
  });

  it(`names the alert unless the service accepts the blank fields (seed ${SEED})`, async () => {
    const random = new SeededRandom(SEED);
    const some = (share: number): Blanks =>
      new Map(
        fields.filter(() => random.chance(share)).map((field) => [field, random.pick(BLANKS)]),
      );
    const all = BLANKS.map((values) => new Map(fields.map((field) => [field, values])));
    const mixed = Array.from({ length: RANDOM_CASES }, (_, i) => some((i + 1) / RANDOM_CASES));
    expect(await check([...all, ...mixed], false)).toEqual([]);
  });
});

it.each(RECEIVER_KINDS)('covers every templated key of %s', async (kind) => {
  const { docs } = (await importFromKind(kind, 'schema.docs.ts')) as { docs: SectionDocs };
  const covered = VARIANTS.filter((each) => each.kind === kind).flatMap(({ settings }) =>
    Object.keys(settings),
  );
  const missing = Object.entries(docs.keys)
    .filter(([, each]) => typeof each === 'object' && each.template)
    .map(([key]) => key)
    .filter((key) => !covered.includes(key) && !ADDRESS_KEYS.includes(key));
  expect(missing).toEqual([]);
});
