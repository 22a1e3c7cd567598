import { postJson } from '../../support/http.ts';
import { CALL_OUTCOMES_SCENARIO } from './call-outcomes-scenario.ts';
import type { Scenario } from './scenario.ts';

export const TEST_CALLS_PER_HOUR = 10;

/** The scenario of release d73956ee: that of call outcomes, in which Carol also reaches the limit on test calls. */
export const TEST_CALL_SCENARIO: Scenario = {
  ...CALL_OUTCOMES_SCENARIO,

  // Without the default min_interval, each alert and each test gets its own call.
  extensions: (sinkOrigin) =>
    CALL_OUTCOMES_SCENARIO.extensions(sinkOrigin).replace(
      "/call'",
      "/call'\n        min_interval: 0s",
    ),
};

/** Requests a test call to Carol, and returns the response body. */
export async function requestTestCall(url: string): Promise<string> {
  return (await postJson(`${url}/api/ext/v1/receivers/carol/test?method=call`, {})).text;
}
