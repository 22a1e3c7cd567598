// Any setting can hold a secret or personal data, so a destination has only digests of values.
import { hash } from 'node:crypto';
import { Secret } from '../../base/secret.ts';
import type { GivenSettings } from '../../receivers/kind-schema.ts';
import type { ReceiverKind } from '../../receivers/kinds.ts';
import { parseAddresses } from '../../receivers/kinds/email/addresses.ts';
import { type IntegrationConfig, listKey, type ReceiverConfig } from '../../receivers/schema.ts';

/** An integration, or one of the recipients that it lists. */
export interface Destination {
  /** The receiver that defines the integration, after renames. Generated for a person's contact method. */
  readonly receiver: string;
  /** Undefined unless it belongs to a contact method. */
  readonly person: string | undefined;
  /** Whether it has a field of the person, such as the phone number. */
  readonly isPersonal: boolean;
  /** `email_configs[0]`. */
  readonly path: string;
  /** `path`, or `recipient 2 of email_configs[0].to`. */
  readonly name: string;
  /** The type, and the key that lists the recipient. An edit can change a destination only within its class. */
  readonly class: string;
  /** Equal for destinations that reach the same channel, service or mailbox. */
  readonly address: string;
  /** Whether the name of the receiver can decide who is reached, as it does for many webhook bridges. */
  readonly usesReceiverName: boolean;
  /** Whether the address calls a named template, which a template file can define. */
  readonly usesTemplateFiles: boolean;
  /** By key, including defaults and values from `global`. */
  readonly settings: ReadonlyMap<string, string>;
  /** The hash of the integration type and all settings. */
  readonly digest: string;
}

const keys = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** These decide only how a message looks. */
export const CONTENT_KEYS = keys(`actions attachments author_icon author_link author_name avatar_url
  callback_id class click_url client client_url color compact component content description details
  emoji entity entity_display_name fallback footer footer_icon group headers html icon_emoji icon_url
  image_url images links markup message message_text monitoring_tool monospace mrkdwn_in note pretext
  props short_fields source state_message subject summary text threading thumb_url title title_link
  url_title username`);

/** These decide how or when a message is delivered. All remaining keys are part of the address. */
const OPTION_KEYS = keys(`at_all auth_identity auth_password auth_password_file auth_secret
  auth_secret_file auth_username digest disable_notifications expire fields force_implicit_tls from
  hello labels link_names max_alerts max_length message_type min_interval mute_action parse_mode
  post_updates_to_thread priority require_tls retry send_resolved severity smarthost sound tags
  timeout tls_config ttl update_alerts update_message`);

/** The keys that list recipients. */
const RECIPIENT_KEYS: Partial<Record<ReceiverKind, readonly string[]>> = {
  dingtalk: ['at_mobiles', 'at_user_ids'],
  email: ['to'],
  opsgenie: ['responders'],
  wechat: ['to_user', 'to_party', 'to_tag'],
  wecom_robot: ['mentioned_list', 'mentioned_mobile_list'],
};

/** The other types also reach a channel or service of their own. */
const REACHES_ONLY_RECIPIENTS: ReadonlySet<ReceiverKind> = new Set(['email', 'wechat']);

export function integrationPath(type: string, index: number): string {
  return `${listKey(type as ReceiverKind)}[${index}]`;
}

/** `name` is the receiver's name after renames. */
export function destinationsOf(receiver: ReceiverConfig, name: string): readonly Destination[] {
  const { contact, muteAction = 'ignore', digest = true, compact = false } = receiver;
  return receiver.integrations.flatMap((integration) => {
    const { kind, index, sendResolved } = integration;
    const path = integrationPath(kind, index);
    const listKeys = RECIPIENT_KEYS[kind] ?? [];
    const all = settingsOf(integration);
    const shared = {
      ...Object.fromEntries(Object.entries(all).filter(([key]) => !listKeys.includes(key))),
      ...{ send_resolved: sendResolved, mute_action: muteAction, digest, compact },
    };
    const base = {
      receiver: name,
      person: contact?.person,
      isPersonal: Boolean(contact?.fields?.size),
      path,
    };
    const recipients = listKeys.flatMap((key) =>
      recipientsOf(kind, all[key]).map((recipient, i) => ({
        ...base,
        name: `recipient ${i + 1} of ${path}.${key}`,
        class: `${kind}.${key}`,
        ...digestsOf(kind, { ...shared, [key]: recipient }),
      })),
    );
    if (recipients.length > 0 && REACHES_ONLY_RECIPIENTS.has(kind)) return recipients;
    return [{ ...base, name: path, class: kind, ...digestsOf(kind, shared) }, ...recipients];
  });
}

/** Keyed as in the YAML file. */
function settingsOf(integration: IntegrationConfig): GivenSettings {
  if (integration.kind === 'webhook') {
    const { url, urlFile, http, maxAlerts, timeoutMs: timeout, payload } = integration.config;
    return { url, url_file: urlFile, http_config: http, max_alerts: maxAlerts, timeout, payload };
  }
  if (integration.kind !== 'email') return integration.complete;
  const { complete } = integration.config;
  // These two headers default to `to` and `from`, whose changes are reported under their own keys.
  const headers = Object.entries(complete.headers).filter(
    ([name]) => !['To', 'From'].includes(name),
  );
  return { ...complete, headers: Object.fromEntries(headers) };
}

function recipientsOf(kind: ReceiverKind, value: unknown): readonly unknown[] {
  if (typeof value !== 'string') return Array.isArray(value) ? value : [];
  if (value.includes('{{')) return [value];
  if (kind !== 'email') return value.split('|').filter((each) => each !== '');
  try {
    return parseAddresses(value).map((address) => address.toLowerCase());
  } catch {
    // The configuration loads, and fails only when the email is sent.
    return [value];
  }
}

function digestsOf(
  kind: ReceiverKind,
  settings: GivenSettings,
): Pick<Destination, 'address' | 'usesReceiverName' | 'usesTemplateFiles' | 'settings' | 'digest'> {
  const texts = Object.entries(settings)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => [key, canonicalJson(value)] as const);
  const address = canonicalJson(
    Object.fromEntries(texts.filter(([key]) => !CONTENT_KEYS.has(key) && !OPTION_KEYS.has(key))),
  );
  return {
    address: hash('sha256', kind + address),
    usesReceiverName: kind === 'webhook' || address.includes('{{'),
    usesTemplateFiles: /\{\{-?\s*template\b/.test(address),
    settings: new Map(texts.map(([key, text]) => [key, hash('sha256', text)])),
    digest: digestOf([kind, settings]),
  };
}

export function digestOf(settings: unknown): string {
  return hash('sha256', canonicalJson(settings));
}

/** Reveals secrets, and ignores the order of keys. */
function canonicalJson(root: unknown): string {
  return JSON.stringify(root, function (this: GivenSettings, key, value: unknown) {
    const original = this[key];
    if (original instanceof Secret) return original.reveal();
    if (typeof value === 'bigint') return `${value}`;
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}
