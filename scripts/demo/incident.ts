import { DAY_MS, HOUR_MS } from '../../src/base/duration.ts';
import { eventually } from '../../test/support/eventually.ts';
import { demoAlerts } from '../../test/web/demo-alerts.ts';
import { createSilence, hasSilence, listAlerts, sendJson, silenceOf } from './api.ts';
import type { Member } from './demo-cluster.ts';
import type { DemoServices } from './services.ts';

/** Fires the sample alerts of the web UI tour, and acts for the colleagues who respond. */
export async function startIncident({ cluster, alerts, phones }: DemoServices): Promise<void> {
  const replica = cluster.firstRunning;
  const silence = silenceOf(
    { alertname: 'TargetDown', team: 'platform' },
    {
      hours: 24,
      comment: 'The scrape configuration is being moved, see https://tickets.example/OPS-311',
      createdBy: 'grace',
    },
  );
  const id = await createSilence(replica, silence);
  // The alerts started more than `group_wait` ago, so a replica without the silence would notify immediately.
  for (const member of cluster.running)
    await eventually(() => hasSilence(member, id), `the silence reaches ${member.name}`);
  await alerts.send(demoAlerts(Date.now()));
  await addOverride(replica);
  await phones.waitFor('erin', 'push');
  await acknowledgeAsErin(replica);
}

export async function confirmShiftAsBob({ cluster, phones }: DemoServices): Promise<void> {
  // A press fails until the server has recorded the call.
  for (const { id } of await phones.waitFor('bob', 'call'))
    await eventually(
      () =>
        phones.press(id, cluster.firstRunning).then(
          () => true,
          () => false,
        ),
      'bob confirms his shift',
    );
}

async function acknowledgeAsErin(replica: Member): Promise<void> {
  const alerts = await listAlerts(replica, 'alertname="BGPSessionDown"');
  await sendJson('POST', `${replica.url}/api/ext/v1/acknowledgements`, {
    alerts: alerts.map(({ fingerprint }) => fingerprint),
    by: 'erin',
    comment: 'Called the transit provider, ticket 4711',
  });
}

async function addOverride({ url }: Member): Promise<void> {
  const hourMs = Math.floor(Date.now() / HOUR_MS) * HOUR_MS;
  const inDays = (days: number): string => new Date(hourMs + days * DAY_MS).toISOString();
  await sendJson('PUT', `${url}/api/ext/v1/schedules/payments/overrides/conference`, {
    member: 'alice',
    replaces: 'carol',
    startsAt: inDays(9),
    endsAt: inDays(11),
    createdBy: 'carol',
    comment: 'At a conference',
  });
}
