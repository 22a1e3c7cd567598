import type { UnlocatedWarning } from '../problem-locator.ts';
import type { ReceiverAt } from './service-shutdowns.ts';

/**
 * Endpoints that reject the default webhook body, as URLs without the scheme. Workflow triggers of Slack, Teams and
 * Feishu accept any JSON, and Telegram accepts a text in the query, so these do not match.
 */
const CHAT_SERVICES = [
  {
    name: 'DingTalk',
    url: /^oapi\.dingtalk\.com\/robot\/send/,
    remedy: 'dingtalk_configs with webhook_url in the extensions file',
  },
  {
    name: 'WeCom',
    url: /^qyapi\.weixin\.qq\.com\/cgi-bin\/webhook\/send/,
    remedy: 'wecom_robot_configs with webhook_url in the extensions file',
  },
  {
    name: 'Feishu',
    url: /^open\.(?:feishu\.cn|larksuite\.com)\/open-apis\/bot\/v2\/hook\//,
    remedy: 'feishu_configs with webhook_url in the extensions file',
  },
  { name: 'Slack', url: /^hooks\.slack\.com\/services\//, remedy: 'slack_configs with api_url' },
  {
    name: 'Discord',
    url: /^discord(?:app)?\.com\/api\/webhooks\/.*\/slack\b/,
    remedy: 'slack_configs with api_url',
  },
  {
    name: 'Discord',
    url: /^discord(?:app)?\.com\/api\/webhooks\//,
    remedy: 'discord_configs with webhook_url',
  },
  {
    name: 'Telegram',
    url: /^api\.telegram\.org\/bot[^/]*\/sendMessage(?!.*[?&]text=)/,
    remedy: 'telegram_configs with bot_token and chat_id',
  },
  {
    name: 'Microsoft Teams',
    url: /^(?:[\w-]+\.webhook\.office\.com\/|outlook\.office(?:365)?\.com\/webhook)/,
    remedy: 'msteamsv2_configs with the webhook_url of a Teams workflow',
  },
  {
    name: 'Google Chat',
    url: /^chat\.googleapis\.com\/v1\/spaces\//,
    remedy: "http_configs with url and json: { text: '{{ .Text }}' } in the extensions file",
  },
] as const;

/** Warns about a webhook without `payload` that posts to a chat service. */
export function chatWebhookWarnings({ receiver, path }: ReceiverAt): readonly UnlocatedWarning[] {
  return receiver.integrations.flatMap(({ kind, config, index }) => {
    if (kind !== 'webhook' || config.payload !== undefined) return [];
    const endpoint = config.url?.reveal().replace(/^https?:\/\//, '') ?? '';
    const service = CHAT_SERVICES.find(({ url }) => url.test(endpoint));
    if (service === undefined) return [];
    return {
      code: 'webhook_to_chat',
      message: `${service.name} rejects the default webhook body, so no notification is delivered; use ${service.remedy} instead`,
      path: [...path, 'webhook_configs', index, 'url'],
    };
  });
}
