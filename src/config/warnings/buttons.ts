import { BUTTON_SERVICES, type ButtonService } from '../../contract/buttons.ts';
import { hasButtonListener } from '../../receivers/buttons/has-listener.ts';
import type { ButtonServices } from '../../receivers/buttons/services.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import type { Config } from '../config.ts';
import type { UnlocatedWarning } from '../problem-locator.ts';
import type { ReceiverAt } from './service-shutdowns.ts';

// These are warnings, because a mistake in the buttons must not keep the server from starting.
const code = 'buttons_unusable';

const MISMATCHES: Readonly<Partial<Record<ButtonService, string>>> = {
  ntfy: 'its url differs from acknowledge.ntfy.url; use the same address',
  telegram:
    'its bot differs from that of acknowledge.telegram; use the same api_url, and the same bot_token or bot_token_file',
};

const TOKEN_FORMATS: Readonly<Record<ButtonService, { pattern: RegExp; name: string }>> = {
  ntfy: { pattern: /^tk_/, name: 'an ntfy access token (tk_…)' },
  slack: { pattern: /^xapp-/, name: 'a Slack app-level token (xapp-…)' },
  telegram: { pattern: /^\d+:\S+$/, name: 'a Telegram bot token (123456:…)' },
};

const OTHER_TOKENS = [
  { pattern: /^xoxb-/, name: 'a Slack bot token (xoxb-…)' },
  { pattern: /^xoxp-/, name: 'a Slack user token (xoxp-…)' },
  { pattern: /^https?:/, name: 'a URL' },
];

/** Reports the receivers and contact methods with `buttons` whose notifications would have none. */
export function buttonWarnings(
  receivers: readonly ReceiverAt[],
  config: Config,
): readonly UnlocatedWarning[] {
  const services = config.extensions?.acknowledge.buttons ?? {};
  const byName = new Map(config.receivers.map((each) => [each.name, each]));
  return receivers.flatMap(({ receiver, path }) => {
    if (receiver.buttons !== true) return [];
    // With the integrations of both files.
    const merged = byName.get(receiver.name);
    const problems = merged === undefined ? [] : problemsOf(merged, services);
    return problems.map((message) => ({ code, message, path: [...path, 'buttons'] }));
  });
}

function problemsOf({ integrations }: ReceiverConfig, services: ButtonServices): readonly string[] {
  const used = BUTTON_SERVICES.filter((each) => integrations.some(({ kind }) => kind === each));
  const configured = used.filter((service) => services[service] !== undefined);
  if (used.length === 0)
    return [
      'buttons has no effect without ntfy_configs, slack_configs or telegram_configs; for escalation steps, set it in the contact method',
    ];
  if (configured.length === 0)
    return [`buttons has no effect without acknowledge.${used.join(' or acknowledge.')}`];
  return integrations.flatMap((integration) => {
    const service = configured.find((each) => each === integration.kind);
    if (service === undefined || hasButtonListener(integration, services)) return [];
    return `${service}_configs[${integration.index}] gets no button, because ${MISMATCHES[service] ?? ''}`;
  });
}

/** Reports a token of the wrong type. `texts` has the contents of the readable files, by path. */
export function buttonTokenWarnings(
  { ntfy, slack, telegram }: ButtonServices,
  texts: ReadonlyMap<string, string>,
): readonly UnlocatedWarning[] {
  const { credentials, credentialsFile, type } = ntfy?.http.authorization ?? {};
  const sources = [
    ['ntfy', type === 'Bearer' ? { value: credentials, file: credentialsFile } : undefined],
    ['slack', slack?.token],
    ['telegram', telegram?.token],
  ] as const;
  return sources.flatMap(([service, { value, file } = {}]) => {
    const token = (file === undefined ? value?.reveal() : texts.get(file))?.trim();
    const { pattern, name: expected } = TOKEN_FORMATS[service];
    if (token === undefined || pattern.test(token)) return [];
    const known = [...Object.values(TOKEN_FORMATS), ...OTHER_TOKENS];
    const actual = known.find((each) => each.pattern.test(token))?.name;
    const message = `invalid token: expected ${expected}${actual === undefined ? '' : `, got ${actual}`}`;
    return { code, message, path: ['acknowledge', service] };
  });
}
