import { eventually } from '../support/eventually.ts';
import { postJson } from '../support/http.ts';
import { startServer, subjectProgram } from '../support/servers.ts';

const LIMIT_MS = 30_000;
const [VALID, UNKNOWN] = ['a@example.org', 'gone@example.org'];
const RECIPIENTS = {
  First: VALID,
  Partial: `${UNKNOWN}, ${VALID}`,
  AfterPartial: VALID,
  Rejected: UNKNOWN,
  AfterRejected: VALID,
};

export const DELIVERABLE = ['AfterPartial', 'AfterRejected', 'First', 'Partial'];

/**
 * Sends emails one after another, so that they share pooled connections, and returns the sorted names of those that
 * arrived. `settings` are further keys of the `email_configs` entry.
 */
export async function sendAroundRejections(
  settings: string,
  mailbox: () => Promise<readonly string[]>,
): Promise<string[]> {
  const config = `
route: { receiver: team, group_by: [alertname], group_wait: 0s }
receivers:
  - name: team
    email_configs: [{ from: am@example.org, to: '{{ .CommonAnnotations.to }}', ${settings} }]
`;
  const arrived = async (): Promise<string[]> =>
    (await mailbox()).flatMap((mail) => /^Subject: .*Pooled(\w+)/m.exec(mail)?.[1] ?? []).sort();
  const server = await startServer({ program: subjectProgram(), config });
  try {
    for (const [name, to] of Object.entries(RECIPIENTS)) {
      const alertname = `Pooled${name}`;
      await postJson(`${server.url}/api/v2/alerts`, [
        { labels: { alertname }, annotations: { to } },
      ]);
      const hasEnded = async (): Promise<boolean> =>
        to === UNKNOWN
          ? server.program.output.includes(alertname)
          : (await arrived()).includes(name);
      await eventually(hasEnded, `the attempt for ${name}`, LIMIT_MS);
    }
    return await arrived();
  } finally {
    await server.stop();
  }
}
