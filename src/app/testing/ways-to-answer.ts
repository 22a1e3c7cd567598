// Every way of acknowledging a group except a key press, through the code that a user would reach.
import type { Caller } from '../../api/access/caller.ts';
import { AcknowledgementsController } from '../../api/ext/acknowledgements/acknowledgements.controller.ts';
import { alertListQuery } from '../../api/ext/alerts/alert-list-query.ts';
import { AlertsService } from '../../api/ext/alerts/alerts.service.ts';
import { parseQueryString } from '../../api/http/query-string.ts';
import { CodedError } from '../../base/errors.ts';
import { stub } from '../../base/testing/stub.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { runTestCli } from '../../cli/testing/run-cli.ts';
import type { AcknowledgeRequest } from '../../contract/acknowledgements.ts';
import { ActiveGroups } from '../../on-call/readers/active-groups.ts';
import { idOf } from '../../on-call/readers/group-reader.ts';
import type { LiveGroup } from '../../routing/dispatch/live-group.ts';
import type { ExampleTeam } from './example-team.ts';
import { LinkBrowser } from './link-browser.ts';

const CALLER = stub<Caller>({
  identity: undefined,
  address: undefined,
  author: (name) => name,
  requiredAuthor: () => 'alice',
  alertsInScope: (alerts) => alerts,
  checkAlerts: () => undefined,
});

/** With `selectsMuted`, the user also selects the muted alerts. */
type Way = (team: ExampleTeam, alertname: string, selectsMuted: boolean) => Promise<void>;

export const WAYS_TO_ANSWER: Readonly<Record<string, Way>> = {
  async link(team, alertname, selectsMuted) {
    const browser = new LinkBrowser(team, groupOf(team, alertname).group.key);
    await browser.load();
    if (selectsMuted) browser.selectAll();
    await browser.press('seen');
  },

  async command(team, alertname, selectsMuted) {
    const { app } = team.replica(0).parts;
    const fetch: typeof globalThis.fetch = async (url, request) => {
      if (request?.method === 'POST')
        return Response.json(
          await post(team, JSON.parse(request.body as string) as AcknowledgeRequest),
        );
      const service = app.get(AlertsService);
      const query = alertListQuery.parse(parseQueryString((url as URL).search.slice(1)));
      const list = await team.settle(service.cachedList(query));
      const page = service.groupsPage(list, { limit: 1, offset: 0 }, 500);
      return Response.json(await team.settle(app.get(TimeSlices).run(page)));
    };
    await runTestCli(['ack', alertname, ...(selectsMuted ? ['--include-muted'] : [])], { fetch });
  },

  async api(team, alertname, selectsMuted) {
    const live = groupOf(team, alertname);
    const alerts = Array.from(live.group.alerts(), ({ labels }) => labels.fingerprint);
    await post(team, selectsMuted ? { alerts } : { group: idOf(live) });
  },
};

/** Resolves to undefined if the request is rejected. */
function post(team: ExampleTeam, body: AcknowledgeRequest): Promise<unknown> {
  const response = team.replica(0).parts.app.get(AcknowledgementsController).create(body, CALLER);
  return team.settle(
    response.catch((error: unknown) => {
      if (!(error instanceof CodedError)) throw error;
    }),
  );
}

function groupOf(team: ExampleTeam, alertname: string): LiveGroup {
  const groups = [...team.replica(0).parts.app.get(ActiveGroups).current.all()];
  const found = groups.find(
    ({ group }) => !group.route.isEscalation && group.labels.get('alertname') === alertname,
  );
  if (found === undefined) throw new Error(`no group has the alert name ${alertname}`);
  return found;
}
