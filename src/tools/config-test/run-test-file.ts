import { ExplainService } from '../../explain/explain.service.ts';
import type { Issue } from '../../base/schema/schema.ts';
import { VirtualClock } from '../../base/time/virtual-clock.ts';
import type { RoutingFailure, TestExplanation, TestFileRunner, TestResult } from './runner.ts';
import { LabelSet } from '../../labels/label-set.ts';
import { RouteTree } from '../../routing/tree/route.ts';
import {
  affectedAlerts,
  compareNotifications,
  type SentNotification,
  symmetricDifference,
  withoutUnlistedNotices,
} from './compare.ts';
import { loadTestFile } from './load.ts';
import { Scenario, ScenarioError, type ScenarioOptions } from './scenario.ts';
import type { ConfigTest } from './schema.ts';

interface TestContext {
  readonly options: ScenarioOptions;
  readonly tree: RouteTree;
  /** Returns `file:line:column` for a path in the test. */
  readonly locate: (...path: Issue['path']) => string;
}

interface TestRun extends TestResult {
  readonly notifications: readonly SentNotification[] | undefined;
}

export const runTestFile: TestFileRunner = async (request) => {
  const { tests, config, configOf, locate } = await loadTestFile(request);
  // Rejects invalid templates even if no test needs a server.
  configOf(new VirtualClock(0));
  const args = [`--enable-feature=${[...request.features].join(',')}`];
  const tree = new RouteTree(config.route);
  const results: TestResult[] = [];
  for (const [index, test] of tests.entries()) {
    if (!request.isSelected(test.name)) continue;
    const context: TestContext = {
      options: { args, configOf },
      tree,
      locate: (...path) => locate(['tests', index, ...path]),
    };
    const result = await runTest(test, context);
    const isChecked = request.mode === 'check' && result.failures.length === 0;
    results.push(isChecked ? { ...result, ...(await checkTest(test, result, context)) } : result);
  }
  return results;
};

/** Fails only if the test cannot finish. */
async function runTest(test: ConfigTest, { options, tree, locate }: TestContext): Promise<TestRun> {
  const routing = new Map(
    Array.from(test.alerts, ([name, { labels }]) => {
      const receivers = tree.match(LabelSet.of(labels)).map((route) => route.options.receiver);
      return [name, [...new Set(receivers)]];
    }),
  );
  const result = {
    name: test.name,
    routing,
    notifications: undefined,
    failures: [],
    explanation: undefined,
  };
  if (test.untilMs === undefined) return result;
  try {
    const scenario = await Scenario.start(test, options);
    return { ...result, notifications: await scenario.play(test.untilMs) };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const location = locate(...error.path);
    return { ...result, failures: [{ kind: 'error', message: error.message, location }] };
  }
}

async function checkTest(
  test: ConfigTest,
  { routing, notifications = [] }: TestRun,
  { options, locate }: TestContext,
): Promise<Pick<TestResult, 'failures' | 'explanation'>> {
  const misrouted = routingFailures(test, routing);
  const { expect = [] } = test;
  const differences = compareNotifications(expect, withoutUnlistedNotices(expect, notifications));
  const failures = [
    ...misrouted.map((each) => ({ ...each, location: locate('alerts', each.alert, 'receivers') })),
    ...differences.map(({ index, ...each }) => ({
      ...each,
      location: index === undefined ? locate('expect') : locate('expect', index),
    })),
  ];
  if (misrouted[0] !== undefined) {
    const { alert } = misrouted[0];
    const events = [{ kind: 'fire', atMs: 0, alerts: [alert] }] as const;
    return { failures, explanation: await explain({ ...test, events }, alert, 0, options) };
  }
  const alert = affectedAlerts(differences).find((name) => test.alerts.has(name));
  if (alert === undefined) return { failures, explanation: undefined };
  const atMs = differences[0]?.notification.atMs ?? test.untilMs ?? 0;
  return { failures, explanation: await explain(test, alert, atMs, options) };
}

function routingFailures({ alerts }: ConfigTest, routing: TestResult['routing']): RoutingFailure[] {
  return [...alerts].flatMap(([alert, { receivers: expected }]) => {
    const actual = routing.get(alert) ?? [];
    const isMet = expected === undefined || symmetricDifference(expected, actual).length === 0;
    return isMet ? [] : [{ kind: 'routing', alert, expected, actual }];
  });
}

/** Plays the test again up to `atMs`, this time with a history. Tests that pass need none, which makes them faster. */
async function explain(
  test: ConfigTest,
  alert: string,
  atMs: number,
  options: ScenarioOptions,
): Promise<TestExplanation> {
  const scenario = await Scenario.start(test, { ...options, isExplainable: true });
  await scenario.play(atMs);
  const labels = test.alerts.get(alert)?.labels;
  const response = scenario.app.get(ExplainService).explain({ labels });
  return { alert, atMs, response: await scenario.clock.complete(response) };
}
