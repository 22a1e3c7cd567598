import { AccessFiles, keyOf } from '../support/access.ts';
import { batches, benchAlerts } from './alerts.ts';
import type { BenchServer } from './bench-server.ts';
import { median } from './checks.ts';
import type { Row } from './rows.ts';
import { CONNECTIONS, QUIET, withServer } from './stages.ts';
import type { Stage } from './stages.ts';
import { postRequest, pour } from './wire.ts';

const ALERTS = 2000;
/** Enough for about a third of a second of CPU time per round, which is measured in ticks of 10 ms. */
const RESENDS = 15;
const ROUNDS = 40;
const WITH_ACCESS = `access:
  tokens: [{ name: prometheus, token_file: prometheus.key }]
  grants: [{ to: ['token:prometheus'], role: sender }]
`;

/** The rows of the stage `token`. */
export const TOKEN_ROWS: readonly Row[] = [
  {
    id: 'tokenCost',
    stage: 'token',
    title: 'CPU overhead of a bearer token, resent alerts',
    unit: '%',
    digits: 1,
  },
];

function withToken(request: Buffer): Buffer {
  const at = request.indexOf('\r\n') + 2;
  const header = Buffer.from(`Authorization: Bearer ${keyOf('prometheus')}\r\n`);
  return Buffer.concat([request.subarray(0, at), header, request.subarray(at)]);
}

/** CPU seconds for resending the alerts, with or without access control. */
async function cpuFor(
  server: BenchServer,
  files: AccessFiles,
  plain: readonly Buffer[],
  hasAccess: boolean,
): Promise<number> {
  files.writeExtensions(hasAccess ? WITH_ACCESS : '');
  await pour(server.port, [withToken(postRequest('/-/reload', ''))], 1);
  const requests = hasAccess ? plain.map(withToken) : plain;
  // The first resend still pays for the reload.
  await pour(server.port, requests, CONNECTIONS);
  const before = server.cpuSeconds();
  for (let i = 0; i < RESENDS; i++) await pour(server.port, requests, CONNECTIONS);
  return server.cpuSeconds() - before;
}

/** The median overhead of interleaved rounds, which alternate the order so that drift cancels out. */
async function overhead(server: BenchServer, files: AccessFiles): Promise<number> {
  const requests = batches(benchAlerts(0, ALERTS));
  const measure = (hasAccess: boolean): Promise<number> =>
    cpuFor(server, files, requests, hasAccess);
  const ratios: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const first = round % 2 === 0 ? await measure(false) : undefined;
    const withAccess = await measure(true);
    ratios.push(withAccess / (first ?? (await measure(false))));
  }
  return 100 * (median(ratios) - 1);
}

/**
 * Compares ingestion with and without access control. Resent alerts are the cheapest, so they show the overhead most.
 * One process serves both, because two processes differ by more than the overhead.
 */
export const token: Stage = {
  id: 'token',
  async run(context) {
    if (context.program.name !== 'tocsin') return {};
    const files = new AccessFiles('');
    const flags = files.flags.filter((flag) => flag.startsWith('--config.extensions'));
    try {
      const timing = { ...QUIET, flags };
      return { tokenCost: await withServer(context, timing, (server) => overhead(server, files)) };
    } finally {
      files.remove();
    }
  },
};
