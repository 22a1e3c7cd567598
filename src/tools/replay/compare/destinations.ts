// Any setting can hold a secret or personal data, so a destination has only digests of values.
import { hash } from 'node:crypto';
import type { Medium } from '../../../receivers/definition.ts';
import type { GivenSettings } from '../../../receivers/kind-schema.ts';
import { type ReceiverKind, RECEIVERS } from '../../../receivers/kinds.ts';
import { parseAddresses } from '../../../receivers/kinds/email/addresses.ts';
import { type IntegrationConfig, listKey, type ReceiverConfig } from '../../../receivers/schema.ts';
import { canonicalJson, digestOf, type TemplateResolver } from './digest.ts';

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
  readonly kind: ReceiverKind;
  /** Equal for destinations that reach the same channel, service or mailbox. */
  readonly address: string;
  /** Whether the name of the receiver can decide who is reached, as it does for many webhook bridges. */
  readonly usesReceiverName: boolean;
  /** By key, including defaults, values from `global` and called templates. */
  readonly settings: ReadonlyMap<string, string>;
  /** The hash of the integration type and all settings. */
  readonly digest: string;
}

/** Every type has these delivery options. */
const COMMON_OPTIONS = ['send_resolved', 'mute_action', 'digest', 'compact'];

const COMPACT_MEDIA: readonly Medium[] = ['chat', 'phone'];

const PAGING_MEDIA: readonly Medium[] = ['phone', 'paging service'];

export function isPager({ kind }: Destination): boolean {
  return PAGING_MEDIA.includes(RECEIVERS[kind].medium);
}

export function integrationPath(type: string, index: number): string {
  return `${listKey(type as ReceiverKind)}[${index}]`;
}

/** `name` is the receiver's name after renames. */
export function destinationsOf(
  receiver: ReceiverConfig,
  name: string,
  resolve: TemplateResolver,
): readonly Destination[] {
  const { contact, muteAction, digest = true, compact = false } = receiver;
  return receiver.integrations.flatMap((integration) => {
    const { kind, index, sendResolved } = integration;
    const path = integrationPath(kind, index);
    const { recipients: recipientKeys = [], mentions = [] } = RECEIVERS[kind].keys;
    const listKeys = [...recipientKeys, ...mentions];
    const all = JSON.parse(canonicalJson(settingsOf(integration), resolve)) as GivenSettings;
    const shared = {
      ...Object.fromEntries(Object.entries(all).filter(([key]) => !listKeys.includes(key))),
      ...{ send_resolved: sendResolved, digest },
      ...(muteAction && { mute_action: muteAction }),
      ...(hasCompactForm(kind) && { compact }),
    };
    const base = {
      receiver: name,
      person: contact?.person,
      isPersonal: Boolean(contact?.fields?.size),
      path,
      kind,
    };
    const recipients = listKeys.flatMap((key) =>
      recipientsOf(kind, all[key]).map((recipient, i) => ({
        ...base,
        name: `recipient ${i + 1} of ${path}.${key}`,
        class: `${kind}.${key}`,
        ...digestsOf(kind, { ...shared, [key]: recipient }),
      })),
    );
    if (recipients.length > 0 && recipientKeys.length > 0) return recipients;
    return [{ ...base, name: path, class: kind, ...digestsOf(kind, shared) }, ...recipients];
  });
}

/** Whether the `compact` setting can change the integration's messages. */
function hasCompactForm(kind: ReceiverKind): boolean {
  const { isAlwaysCompact = false, medium } = RECEIVERS[kind];
  return !isAlwaysCompact && COMPACT_MEDIA.includes(medium);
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
): Pick<Destination, 'address' | 'usesReceiverName' | 'settings' | 'digest'> {
  const { content, options = [] } = RECEIVERS[kind].keys;
  const otherKeys = new Set([...content, ...options, ...COMMON_OPTIONS]);
  const entries = Object.entries(settings);
  const address = canonicalJson(Object.fromEntries(entries.filter(([key]) => !otherKeys.has(key))));
  return {
    address: hash('sha256', kind + address),
    usesReceiverName: RECEIVERS[kind].medium === 'program' || address.includes('{{'),
    settings: new Map(entries.map(([key, value]) => [key, digestOf(value)])),
    digest: digestOf([kind, settings]),
  };
}
