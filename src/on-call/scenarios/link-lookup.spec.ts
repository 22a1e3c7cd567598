// Which alerts the page behind a link shows, after a route edit and after they have ended.
import { describe, expect, it } from '@jest/globals';
import { AlertStore } from '../../alerts/alert-store.ts';
import { ALICE, BOB, ExampleTeam } from '../../app/testing/example-team.ts';
import { LinkBrowser } from '../../app/testing/link-browser.ts';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { ActiveGroups } from '../../generation/active-groups.ts';
import { NotificationLog } from '../../notify/log/notification-log.ts';

const ROUTE = `'team!="payments"'`;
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

it('escalates a group of 1,000 alerts as a whole', async () => {
  const [, browser] = await paged(Array.from({ length: 1000 }, (_, i) => `db-${i}`));
  expect(browser.html).toContain('of 1000 alerts now');
  await browser.press('escalate');
  expect(browser.notice).toMatch(/^Escalated/);
  expect(browser.html).not.toContain('name="escalate"');
});
