import { createHash } from 'node:crypto';
import { Engine } from '../../../src/app/testing/engine.ts';
import { WebhookPayload } from '../../../src/receivers/kinds/webhook/payload.ts';
import { encodeMeshEntry } from '../../../src/state/records/wire/mesh-entry.ts';
import { BEGIN, labelsOf, type Step, timelineOf } from './timelines.ts';

const AFTERWARDS_MS = 3 * 3_600_000;
/** The recordings were made without garbage collection of the notification log. */
const FLAGS = ['--data.maintenance-interval=500h'];
/** The first release did not write it. The rest of an entry must match byte for byte. */
const OWNER_NOTE = 'tocsin_owner';

/** The externally visible behavior. Simultaneous events are unordered. */
export interface Recorded {
  /** `08:00:30 chat A -B: new alerts added`. */
  readonly notified: readonly string[];
  /** A hash of the webhook bodies. */
  readonly bodies: string;
  /** A hash of the notification log entries, as replicated to peers. */
  readonly entries: string;
}

/** Plays a timeline in a process without extensions. */
export async function play(seed: number): Promise<Recorded> {
  const { main, steps } = timelineOf(seed);
  const engine = await Engine.start({ main, extensions: '' }, BEGIN, { flags: FLAGS });
  const entries: string[] = [];
  engine.log.onRecord((record) => {
    const receiverData = new Map(record.receiverData);
    receiverData.delete(OWNER_NOTE);
    entries.push(Buffer.from(encodeMeshEntry({ ...record, receiverData })).toString('hex'));
  });
  for (const { afterMs, step } of steps) {
    await engine.clock.advance(afterMs);
    await perform(engine, step);
  }
  await engine.clock.advance(AFTERWARDS_MS);
  const payload = new WebhookPayload({ maxAlerts: 0, externalUrl: 'http://tocsin' });
  const { notified, notifications } = engine;
  return {
    notified: notifications.map(({ reason }, i) => `${notified[i] ?? ''}: ${reason}`).sort(),
    bodies: hashOf(notifications.map((each) => payload.serialize(each).toString())),
    entries: hashOf(entries),
  };
}

async function perform(engine: Engine, step: Step): Promise<void> {
  switch (step.kind) {
    case 'fire':
      engine.fire(step.name, labelsOf(step.name));
      break;
    case 'resolve':
      engine.resolve(step.name, labelsOf(step.name));
      break;
    case 'silence':
      await engine.silence(step.label, step.value, step.forMs);
      break;
    case 'cut':
      engine.cut(step.receiver, step.isBroken);
      break;
    case 'reload':
      await engine.reload({ main: step.main });
      break;
  }
}

function hashOf(texts: readonly string[]): string {
  return createHash('sha256')
    .update([...texts].sort().join('\n'))
    .digest('hex')
    .slice(0, 16);
}
