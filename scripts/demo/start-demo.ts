import { randomBytes } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messageOf } from '../../src/base/errors.ts';
import { DEFAULT_PORTS, Inbox } from '../inbox/inbox.ts';
import type { Message } from '../inbox/message.ts';
import { AlertSender } from './alert-sender.ts';
import { allocateMembers, DemoCluster } from './demo-cluster.ts';
import { demoExtensions } from './extensions.ts';
import { confirmShiftAsBob } from './incident.ts';
import { Phones } from './phones.ts';
import { addDemoRoutes } from './routes.ts';
import type { Demo } from './services.ts';
import { CONFIG_FILE, tourSteps } from './steps.ts';
import { WELCOME } from './tour-alerts.ts';
import { Tour } from './tour.ts';

interface DemoOptions {
  readonly onMessage?: (message: Message) => void;
  readonly editConfig?: (text: string) => string;
}

/** Starts the inbox and the replicas on free loopback ports. Disposing of `cleanup` stops them. */
export async function startDemo(
  cleanup: AsyncDisposableStack,
  options: DemoOptions = {},
): Promise<Demo> {
  const members = await allocateMembers();
  const demo = Promise.withResolvers<Demo>();
  const inbox = await Inbox.start({
    httpPort: 0,
    smtpPort: 0,
    nameSender: (externalUrl) => members.find(({ url }) => url === externalUrl)?.name,
    onMessage(message) {
      void demo.promise.then(({ tour }) => tour.record(message));
      options.onMessage?.(message);
    },
    page: {
      entryPoint: join(import.meta.dirname, 'page/main.tsx'),
      addRoutes: (server) => addDemoRoutes(server, demo.promise),
    },
  });
  cleanup.defer(() => inbox.close());

  const files = {
    main: await readFile(join(import.meta.dirname, '../..', CONFIG_FILE), 'utf8'),
    extensions: demoExtensions(`${inbox.url}/demo/phones`, Date.now()),
  };
  const config = (options.editConfig?.(files.main) ?? files.main)
    .replaceAll(`127.0.0.1:${DEFAULT_PORTS.smtpPort}`, inbox.smtpAddress)
    .replaceAll(`http://127.0.0.1:${DEFAULT_PORTS.httpPort}`, inbox.url);
  const flags = [`--config.extensions=${await writeExtensions(cleanup, files.extensions)}`];
  const cluster = cleanup.use(new DemoCluster(members, config, flags));
  const alerts = cleanup.use(new AlertSender(cluster));
  const phones = new Phones();
  const services = { cluster, alerts, inbox, phones, files };
  demo.resolve({ ...services, tour: new Tour(tourSteps(services)) });

  await cluster.start();
  await cluster.untilJoined();
  await alerts.send([WELCOME]);
  confirmShiftAsBob(services).catch((error: unknown) =>
    console.error(`Failed to confirm bob's shift: ${messageOf(error)}`),
  );
  return demo.promise;
}

/** Writes the extensions file and its link key to a temporary directory, and returns the file's path. */
async function writeExtensions(cleanup: AsyncDisposableStack, text: string): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'tocsin-demo-'));
  cleanup.defer(() => rm(directory, { recursive: true }));
  await writeFile(join(directory, 'link.key'), randomBytes(32).toString('hex'), { mode: 0o600 });
  const path = join(directory, 'extensions.yml');
  await writeFile(path, text);
  return path;
}
