import { postJson } from '../../support/http.ts';
import { CALL_OUTCOMES_SCENARIO } from './call-outcomes-scenario.ts';
import type { Scenario } from './scenario.ts';

/** The scenario of release d73956ee: that of call outcomes, and a phone that gets a test call. */
export const TEST_CALL_SCENARIO: Scenario = {
  ...CALL_OUTCOMES_SCENARIO,

  config: (sinkOrigin) => `${CALL_OUTCOMES_SCENARIO.config(sinkOrigin)}  - name: Tested\n`,

  // Without the default min_interval, each alert gets its own call. Test calls are keyed by the URL, so the sink acts as
  // a proxy, whose port may change.
  extensions: (sinkOrigin) =>
    `${CALL_OUTCOMES_SCENARIO.extensions(sinkOrigin).replace("/call'", "/call'\n        min_interval: 0s")}
  - name: Tested
    http_configs:
      - url: http://phone.invalid/phone/Tested
        http_config: { proxy_url: '${sinkOrigin}' }
        min_interval: 30m
        json: { speech: '{{ .Speech }}' }`,
};

/** Requests a test call, and returns the response body. */
export async function requestTestCall(url: string): Promise<string> {
  return (await postJson(`${url}/api/ext/v1/receivers/Tested/test`, {})).text;
}
