/**
 * A process that tests kill or deprive of disk space: `node store-victim.ts DIRECTORY write|fill|read`.
 *
 * `write` stores an increasing counter and alerts, and prints each durable value. `fill` writes until the store fails,
 * prints the error, waits for input, and writes once more. `read` prints the number of alerts and the error from saving a
 * silence, waits for input, and saves one.
 */
import { once } from 'node:events';
import { messageOf } from '../../base/errors.ts';
import { anAlert, aSilence } from './changes.ts';
import { openTestState } from './open-test-state.ts';

const [directory = '', mode] = process.argv.slice(2);
const { opening, store } = await openTestState(directory);

async function write(): Promise<void> {
  let last = opening.take().numbers.get('last') ?? 0;
  for (;;) {
    last++;
    const pages = [
      [anAlert(last, 'x'.repeat(3000))],
      [{ kind: 'number', name: 'last', value: last }],
    ] as const;
    await store.commit(pages);
    process.stdout.write(`${last}\n`);
  }
}

async function fill(): Promise<void> {
  await store.commit([[{ kind: 'silence', record: aSilence('kept') }]]);
  let refused = '';
  for (let id = 1; refused === '' && id < 10_000; id++)
    await store.commit([[anAlert(id, 'x'.repeat(20_000))]]).catch((error: unknown) => {
      refused = messageOf(error);
    });
  process.stdout.write(`${refused}\n`);
  await once(process.stdin, 'data');
  await store.commit([[{ kind: 'silence', record: aSilence('after') }]]);
  await store.close();
  process.exit(0);
}

async function read(): Promise<void> {
  const alerts = [...opening.take().alerts].length;
  const silence = [[{ kind: 'silence', record: aSilence('after') }]] as const;
  const refused = await store.commit(silence).then(() => 'nothing', messageOf);
  process.stdout.write(`${alerts} alerts; ${refused}\n`);
  await once(process.stdin, 'data');
  await store.commit(silence);
  await store.close();
  process.exit(0);
}

const modes: Readonly<Record<string, () => Promise<void>>> = { write, fill, read };
await modes[mode ?? '']?.();
