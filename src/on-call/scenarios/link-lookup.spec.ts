// Which alerts the page behind a link shows, after a route edit and after they have ended.
import { describe, expect, it } from '@jest/globals';
import { AlertStore } from '../../alerts/alert-store.ts';
import { ALICE, BOB, ExampleTeam } from '../../app/testing/example-team.ts';
import { LinkBrowser } from '../../app/testing/link-browser.ts';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { ActiveGroups } from '../readers/active-groups.ts';
import { ANY_FIRING } from '../../explain/history/past-alerts.ts';
import { FiringsService } from '../../explain/timeline/firings.service.ts';
import { TimelineService } from '../../explain/timeline/timeline.service.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { EscalationRequests } from '../escalation/escalation-requests.ts';
import { NotificationLog } from '../../notify/log/notification-log.ts';

const ROUTE = `'team!="payments"'`;
const INCLUDE_NEW = 'name="include-new"';
const withMatcher = (text: string): string => text.replace(ROUTE, `${ROUTE}, 'env!="test"'`);
const withGroupBy = (text: string): string => text.replace('[alertname, team]', '[severity]');
const withName = (text: string): string =>
  withMatcher(text).replace(/(receiver: |\{ name: |receivers:\n {2}- name: )platform/g, '$1core');

function post(team: ExampleTeam, instances: readonly string[], lifetimeMs = DAY_MS): void {
  const { nowMs } = team.cluster;
  for (const instance of instances) {
    const labels = { alertname: 'Down', team: 'platform', severity: 'critical', instance };
    team
      .replica(0)
      .post({ labels, annotations: {}, startsAtMs: nowMs, endsAtMs: nowMs + lifetimeMs });
  }
}

/** Opens the link in alice's page. */
async function paged(instances = ['db-1'], replicas = ['a']): Promise<[ExampleTeam, LinkBrowser]> {
  const team = await ExampleTeam.start({ replicas });
  team.twilio.behaviors.set(ALICE, 'no-answer').set(BOB, 'no-answer');
  post(team, instances);
  await team.untilCall(1);
  const groups = [...team.replica(0).parts.app.get(ActiveGroups).current.all()];
  const live = groups.find(({ group }) => group.key.includes('payments'));
  const browser = new LinkBrowser(team, live?.group.key ?? '');
  await browser.load();
  return [team, browser];
}

describe('an answer of the own team after it has reassigned one alert', () => {
  async function reassigned(): Promise<[ExampleTeam, LinkBrowser]> {
    const [team, browser] = await paged(['db-1', 'db-2']);
    const alerts = team
      .replica(0)
      .firing.slice(0, 1)
      .map((alert) => ({ alert, isHome: false }));
    const details = { digest: 'd', by: 'alice', target: 'person:bob', note: '' };
    await team.settle(team.replica(0).parts.app.get(EscalationRequests).reassign(alerts, details));
    return [team, browser];
  }

  it('covers only the other one on the link page', async () => {
    const [, browser] = await reassigned();
    await browser.load();
    expect(browser.html).toContain('1 alert with bob');
    await browser.press('seen');
    expect(browser.notice).toBe('Acknowledged: 1 alert.');
  });
});

describe('a link from before a route edit', () => {
  it.each([
    ['matchers', withMatcher],
    ['group_by', withGroupBy],
    ["the receiver's name and matchers", withName],
  ])('acknowledges its alert on any replica after a change of %s', async (_change, edit) => {
    const [team, browser] = await paged(['db-1'], ['a', 'b']);
    await team.reload(edit);
    await browser.load();
    expect(browser.html).toMatch(/alertname=Down[^]*1 alert firing[^]*db-1/);
    await browser.press('seen');
    expect(browser.notice).toBe('Acknowledged: 1 alert.');
    await team.cluster.advance(12 * MINUTE_MS);
    expect(team.calls.join()).not.toContain('bob');
  });

  it('does not cover the other alerts of a wider group', async () => {
    const [team, browser] = await paged();
    await team.reload(withGroupBy);
    team.fire('Unrelated');
    await team.cluster.advance(2 * MINUTE_MS);
    await browser.load();
    expect(browser.html).toContain('1 alert firing');
    expect(browser.html).not.toContain('Unrelated');
  });

  it('includes new alerts if its group continues under another key', async () => {
    const [team, browser] = await paged();
    await team.reload(withMatcher);
    await browser.load();
    expect(browser.html).toContain(INCLUDE_NEW);
    browser.check('include-new');
    await browser.press('seen');
    post(team, ['db-2']);
    await team.cluster.advance(12 * MINUTE_MS);
    await browser.load();
    expect(browser.html).toMatch(/All firing alerts are acknowledged[^]*name="extend"[^]*db-2/);
    expect(team.calls).toHaveLength(1);
  });

  it.each([
    ['a wider group', withGroupBy],
    ['another receiver', withName],
  ])('does not offer to include the new alerts of %s', async (_change, edit) => {
    const [team, browser] = await paged();
    await team.reload(edit);
    await browser.load();
    expect(browser.html).toContain('1 alert firing');
    expect(browser.html).not.toContain(INCLUDE_NEW);
  });

  it('outlasts the log entries of its group', async () => {
    const [team, browser] = await paged();
    await team.reload(withMatcher);
    await team.cluster.advance(5 * MINUTE_MS);
    team
      .replica(0)
      .parts.app.get(NotificationLog)
      .collect(team.cluster.nowMs + 6 * DAY_MS);
    await browser.load();
    expect(browser.html).toContain('1 alert firing');
  });

  it('reports a later recovery', async () => {
    const [team, browser] = await paged();
    await team.reload(withMatcher);
    post(team, ['db-1'], 0);
    await team.cluster.advance(2 * MINUTE_MS);
    await browser.load();
    expect(browser.html).toMatch(/These alerts have resolved\.[^]*db-1/);
  });
});

it('says on a link that an alert has recovered, and when keep_firing resolves it', async () => {
  const [team, browser] = await paged();
  await team.reload((text) =>
    text.replace('compact: true', `$&\nkeep_firing: [{ matchers: [alertname=Down], for: 5m }]`),
  );
  post(team, ['db-1'], 0);
  await team.cluster.advance(2 * MINUTE_MS);
  await browser.load();
  expect(browser.html).toMatch(/recovered, resolves in [23] min/);
});

describe('a link without firing alerts', () => {
  it('names the ended alert, also after the store has collected it', async () => {
    const [team, browser] = await paged();
    post(team, ['db-1'], 0);
    await team.cluster.advance(3 * MINUTE_MS);
    await browser.load();
    expect(browser.html).toMatch(/have resolved\.[^]*<b>Down<\/b>.*ended 3 min ago[^]*db-1/);
    team.replica(0).parts.app.get(AlertStore).collect(team.cluster.nowMs);
    await browser.load();
    expect(browser.html).toMatch(/resolved or are no longer reported\.[^]*<b>Down<\/b>[^]*db-1/);
  });

  it('reports an unknown status without evidence of an end', async () => {
    const browser = new LinkBrowser(await ExampleTeam.start({ replicas: ['a'] }), '{}:{}');
    await browser.load();
    expect(browser.html).toContain('Alert status unknown');
  });
});

it('rejects a form whose alert has fired again, and says so', async () => {
  const [team, browser] = await paged();
  post(team, ['db-1'], 0);
  await team.cluster.advance(2 * MINUTE_MS);
  post(team, ['db-1']);
  await browser.press('seen');
  expect(browser.notice).toContain('have fired again');
  await browser.press('seen');
  expect(browser.notice).toBe('Acknowledged: 1 alert.');
});

describe('a double tap that reaches two replicas', () => {
  it('acknowledges and extends once, even before the first change has replicated', async () => {
    const [team, browser] = await paged(['db-1'], ['a', 'b']);
    for (const button of ['seen', 'extend']) {
      team.cluster.network.fault = () => 5000;
      await browser.pressTwice(button);
      team.cluster.network.fault = () => 100;
      await team.cluster.advance(MINUTE_MS);
      await browser.load();
    }
    for (const { parts } of team.replicas.values())
      expect(
        [...parts.app.get(Acknowledgements).all].map(({ updates }) => updates?.length),
      ).toEqual([1]);
  });

  it('reports the undo', async () => {
    const [, browser] = await paged(['db-1'], ['a', 'b']);
    await browser.press('seen');
    await browser.pressTwice('undo');
    expect(browser.notice).toBe('Acknowledgement undone.');
  });
});

describe('the history of an acknowledgement', () => {
  it('continues in the timeline after a flap between two flushes', async () => {
    const [team, browser] = await paged();
    await browser.press('seen');
    await team.cluster.advance(10_000);
    post(team, ['db-1'], 0);
    await team.cluster.advance(10_000);
    post(team, ['db-1']);
    await team.cluster.advance(2 * MINUTE_MS);
    const { events = [] } = (await team.timeline('Down')) ?? {};
    expect(events.filter(({ kind }) => kind === 'acknowledged')).toMatchObject([
      { by: 'alice', continued: true },
    ]);
  });

  it('is marked as withdrawn in the list of firings, until the user acknowledges again', async () => {
    const [team, browser] = await paged();
    const service = team.replica(0).parts.app.get(FiringsService);
    const marks = [];
    for (const button of ['seen', 'undo', 'seen']) {
      await browser.press(button);
      const { firings } = await team.settle(service.list({ ...ANY_FIRING, limit: 1 }));
      marks.push(firings[0]?.acknowledgements.map(({ withdrawn = false }) => withdrawn));
    }
    expect(marks).toEqual([[false], [true], [false]]);
  });
});

it('reports no recovery while the resolution of an alert without a start is held', async () => {
  const team = await ExampleTeam.start({ replicas: ['a', 'b'] });
  const { app } = team.replica(0).parts;
  team.replica(0).post({
    labels: { alertname: 'Down', team: 'platform' },
    // The API sets a missing start to the end.
    startsAtMs: team.cluster.nowMs + 4 * MINUTE_MS,
    endsAtMs: team.cluster.nowMs + 4 * MINUTE_MS,
    generatorUrl: '/graph?g0.expr=up',
  });
  await team.cluster.advance(MINUTE_MS);
  const [alert] = team.replica(0).firing;
  const [live] = app.get(ActiveGroups).current.all();
  await team.kill('b');
  await team.cluster.advance(6 * MINUTE_MS);
  const browser = new LinkBrowser(team, live?.group.key ?? '');
  await browser.load();
  expect(browser.html).toContain('1 alert no longer reported');
  const timeline = alert && (await team.settle(app.get(TimelineService).timeline(alert.labels)));
  expect(timeline?.expiry).toBeDefined();
});

it('escalates a group of 1,000 alerts as a whole', async () => {
  const [, browser] = await paged(Array.from({ length: 1000 }, (_, i) => `db-${i}`));
  expect(browser.html).toContain('of 1000 alerts now');
  await browser.press('escalate');
  expect(browser.notice).toMatch(/^Escalated/);
  expect(browser.html).not.toContain('name="escalate"');
});
