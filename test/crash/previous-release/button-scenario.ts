import type { ButtonMock } from '../../services/buttons/mock.ts';
import { alertNamed } from './on-call-scenario.ts';
import type { Scenario } from './scenario.ts';
import { TEST_CALL_SCENARIO } from './test-call-scenario.ts';

/** Two alerts, because the token of a single alert refers to no stored list. */
const BUTTON_ALERTS = ['a', 'b'].map((instance) => alertNamed('Pressed', { instance }));

const receiver = (integration: object, buttons: boolean): string =>
  `\n  - ${JSON.stringify({ name: 'ntfy', buttons, ntfy_configs: [integration] })}`;

/** The scenario of release cea77c7a: that of test calls, and a group that ntfy is notified of. The sink stands in for ntfy. */
export const BUTTON_SCENARIO: Scenario = {
  ...TEST_CALL_SCENARIO,
  alerts: [...TEST_CALL_SCENARIO.alerts, ...BUTTON_ALERTS],

  config: (sinkOrigin) =>
    TEST_CALL_SCENARIO.config(sinkOrigin).replace(
      'routes: [',
      'routes: [{ matchers: [alertname=Pressed], receiver: ntfy }, ',
    ) + '  - name: ntfy\n',

  extensions: (sinkOrigin) =>
    TEST_CALL_SCENARIO.extensions(sinkOrigin) +
    receiver({ url: sinkOrigin, topic: 'on-call' }, false),
};

/** `BUTTON_SCENARIO` with a service that receives the button and returns its presses. */
export function buttonScenarioWith(ntfy: ButtonMock): Scenario {
  return {
    ...BUTTON_SCENARIO,
    extensions: (sinkOrigin) =>
      TEST_CALL_SCENARIO.extensions(sinkOrigin).replace(
        'acknowledge: { ',
        `acknowledge: { ntfy: ${JSON.stringify(ntfy.section)}, `,
      ) + receiver(ntfy.integration, true),
  };
}
