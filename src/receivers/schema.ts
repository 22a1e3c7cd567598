import {
  bool,
  nonEmptyText,
  lazy,
  list,
  map,
  object,
  oneOf,
  optional,
  reportUnder,
  text,
  transform,
} from '../base/schema/schema.ts';
import type { Report, Schema, Shape } from '../base/schema/schema.ts';
import type { MatcherParser } from '../labels/matchers/matcher-parser.ts';
import { MUTE_ACTIONS, type MuteAction } from '../notify/notifier.ts';
import type { EscalationRule } from '../notify/escalation-rule.ts';
import type { ReceiverDefaults } from './defaults-schema.ts';
import { escalationSchema, type ExpandedStep, type StepConfig } from './escalation-schema.ts';
import { followUpSchema } from './follow-up-schema.ts';
import { type OnCallConfig, onCallSchema } from './on-call-schema.ts';
import { httpConfig, joinHttpPaths } from '../go/http-client/config/http-config-schema.ts';
import type { HttpConfig } from '../go/http-client/config/schema.ts';
import type { GivenSettings, KindSchema } from './kind-schema.ts';
import { INTEGRATION_KINDS, RECEIVER_KINDS, RECEIVERS } from './kinds.ts';
import type { ConfigOf, ReceiverKind, SendingKind } from './kinds.ts';
import { webhookConfig } from './kinds/webhook/schema.ts';
import type { GivenWebhook, WebhookConfig } from './kinds/webhook/schema.ts';

/** One integration of a receiver, including inherited settings. */
export type IntegrationConfig =
  | (IntegrationBase & { readonly kind: 'webhook'; readonly config: WebhookConfig })
  | SendingIntegration;

type SendingIntegration = {
  [K in SendingKind]: IntegrationBase &
    IntegrationSettings & { readonly kind: K; readonly config: ConfigOf<K> };
}[SendingKind];

interface IntegrationSettings {
  /** As written in the YAML file, except for `http_config`, which is in `http`. */
  readonly settings: GivenSettings;
  /** `settings` with defaults and inherited values. */
  readonly complete: GivenSettings;
  /** Undefined for types that do not use HTTP. */
  readonly http: HttpConfig | undefined;
}

interface IntegrationBase {
  /** The position among the receiver's entries of this type. */
  readonly index: number;
  readonly sendResolved: boolean;
}

/** Integrations are in the order in which Alertmanager builds them. */
export interface ReceiverConfig {
  readonly name: string;
  /** Always includes the `name` label. */
  readonly labels: Readonly<Record<string, string>>;
  /** `false` disables digests, even in an alert storm. Extensions file only. */
  readonly digest?: boolean;
  /** Whether compact texts replace the default templates. Extensions file only. */
  readonly compact?: boolean;
  /** Whether notifications get an Acknowledge button. Extensions file only. */
  readonly buttons?: boolean;
  /** How to treat alerts that are muted after being notified. Extensions file only. */
  readonly muteAction?: MuteAction;
  /** Escalation and fallback receivers. Extensions file only. */
  readonly followUps?: readonly EscalationRule[];
  /** Notifies the member on call instead of `integrations`. Extensions file only. */
  readonly onCall?: OnCallConfig;
  /** `escalation.steps` as written. Loading expands them into `onCall`, `followUps` and further receivers. */
  readonly escalation?: readonly StepConfig[];
  readonly step?: ExpandedStep;
  readonly contact?: Contact;
  readonly integrations: readonly IntegrationConfig[];
}

/** Marks the generated receiver of a person and a contact method. */
interface Contact {
  readonly person: string;
  readonly method: string;
  /** The personal data in the integrations, which errors must not quote. */
  readonly fields?: ReadonlyMap<string, string>;
  /** The receiver of a member who is not in `people`. */
  readonly copyOf?: string;
}

type GivenIntegration =
  | { readonly kind: 'webhook'; readonly index: number; readonly given: GivenWebhook | undefined }
  | {
      readonly kind: SendingKind;
      readonly index: number;
      readonly given: GivenSettings | undefined;
    };

/** A receiver as written, before inheritance. */
export interface GivenReceiver extends Omit<ReceiverConfig, 'step' | 'contact' | 'integrations'> {
  readonly integrations: readonly GivenIntegration[];
}

/** Whether the main file declares the receiver, as opposed to one generated for a person or an escalation step. */
export function isDeclared({ name, step, contact }: ReceiverConfig): boolean {
  return contact === undefined && (step === undefined || step.team === name);
}

/** The YAML key for a type's entries, such as `slack_configs`. */
export function listKey<K extends ReceiverKind>(kind: K): `${K}_configs` {
  return `${kind}_configs`;
}

export interface ReceiverOptions {
  /** Whether to allow the types that Alertmanager does not support. */
  readonly extensions: boolean;
  /** Parses the matchers in `follow_ups` and `escalation`. Without it, they are not allowed. */
  readonly matchers?: MatcherParser;
  /** Excludes `labels` and `on_call`. */
  readonly isContactMethod?: boolean;
}

export function receiverSchema({
  extensions,
  matchers,
  isContactMethod = false,
}: ReceiverOptions): Schema<GivenReceiver> {
  const kinds = extensions ? RECEIVER_KINDS : INTEGRATION_KINDS;
  const keys = kinds.map((kind) => [kind, listKey(kind)] as const);
  const lists = Object.fromEntries(
    keys.map(([kind, key]) => [
      key,
      lazy<unknown>(() => list(kind === 'webhook' ? webhookConfig() : settingsSchema(kind))),
    ]),
  );
  const shape: Shape = {
    ...lists,
    ...(extensions && {
      digest: bool(),
      compact: bool(),
      buttons: bool(),
      mute_action: muteAction(),
    }),
    ...(extensions && !isContactMethod && { on_call: onCallSchema() }),
    ...(matchers && {
      follow_ups: list(followUpSchema(matchers)),
      escalation: escalationSchema(matchers),
    }),
    name: nonEmptyText(),
    ...(!isContactMethod && { labels: map(text()) }),
  };
  return transform(object(shape), (given, report) => {
    const { name = '', labels = {} } = (given ?? {}) as Partial<GivenReceiver>;
    if (given !== undefined && name === '') report('missing name in receiver');
    if (Object.hasOwn(labels, 'name') && labels['name'] !== name) {
      const [expected, actual] = [JSON.stringify(name), JSON.stringify(labels['name'])];
      report(`receiver label "name" must match receiver name ${expected}, got ${actual}`, {
        path: ['labels', 'name'],
      });
    }
    const items = (given ?? {}) as Readonly<Record<string, readonly unknown[] | undefined>>;
    return {
      name,
      labels: { ...labels, name },
      ...extensionsOf(given ?? {}, report),
      integrations: keys
        .filter(([, key]) => items[key] !== undefined)
        .flatMap(([kind, key]) =>
          (items[key] ?? []).map(
            // Safe: the list was parsed by this type's schema.
            (item, index) => ({ kind, index, given: item }) as GivenIntegration,
          ),
        ),
    };
  });
}

function extensionsOf(given: ExtensionSettings, report: Report): Partial<GivenReceiver> {
  const { digest, compact, buttons, mute_action: action, on_call: onCall, escalation } = given;
  const followUps = given.follow_ups?.filter((each) => each !== undefined);
  if (escalation !== undefined && (onCall ?? followUps) !== undefined)
    report('escalation cannot be combined with on_call or follow_ups: write them as steps', {
      path: ['escalation'],
    });
  return {
    ...(digest !== undefined && { digest }),
    ...(compact !== undefined && { compact }),
    ...(buttons !== undefined && { buttons }),
    ...(action && { muteAction: action }),
    ...(followUps && { followUps }),
    ...(onCall && { onCall }),
    ...(escalation && { escalation }),
  };
}

/** The receiver keys that only the extensions file allows. */
interface ExtensionSettings {
  readonly digest?: boolean;
  readonly compact?: boolean;
  readonly buttons?: boolean;
  readonly mute_action?: MuteAction;
  readonly follow_ups?: readonly (EscalationRule | undefined)[];
  readonly on_call?: OnCallConfig;
  readonly escalation?: readonly StepConfig[];
}

function muteAction(): Schema<MuteAction | undefined> {
  const known = MUTE_ACTIONS.join(', ');
  return optional(
    oneOf(
      MUTE_ACTIONS,
      (given) => `invalid mute_action ${JSON.stringify(given)}: expected one of ${known}`,
    ),
  );
}

function settingsSchema(kind: SendingKind): Schema<GivenSettings | undefined> {
  const schema: KindSchema<unknown> = RECEIVERS[kind].schema;
  const { shape, hasHttpConfig } = schema;
  const http = hasHttpConfig === false ? {} : { http_config: httpConfig() };
  const templates = schema.createTemplateChecker?.();
  return transform(object({ send_resolved: bool(), ...http, ...shape() }), (given, report) => {
    if (given === undefined) return undefined;
    schema.check?.(given, report);
    templates?.check(given, report);
    return given;
  });
}

/** Inherited settings, and the resolver for paths relative to the configuration file. */
export interface Inheritance {
  readonly defaults: ReceiverDefaults;
  readonly http: HttpConfig;
  readonly join: (path: string) => string;
}

/** Applies inheritance. Settings that are still missing are reported with their path in the receiver. */
export function resolveReceiver(
  receiver: GivenReceiver,
  inheritance: Inheritance,
  report: Report,
): ReceiverConfig {
  const integrations = receiver.integrations.flatMap((integration) => {
    const reportHere = reportUnder([listKey(integration.kind), integration.index], report);
    return resolveIntegration(integration, inheritance, reportHere) ?? [];
  });
  // A copy has no spare capacity, which would be most of the size of a short list.
  return { ...receiver, integrations: integrations.slice() };
}

function resolveIntegration(
  { kind, index, given }: GivenIntegration,
  { defaults, http, join }: Inheritance,
  report: Report,
): IntegrationConfig | undefined {
  if (kind === 'webhook') {
    if (given === undefined) {
      report('missing webhook config');
      return undefined;
    }
    const config = { ...given, http: inheritHttp(given.http, http, join) };
    return { kind, index, sendResolved: config.sendResolved, config };
  }
  const schema: KindSchema<unknown> = RECEIVERS[kind].schema;
  if (given === undefined && schema.mayBeNull !== true) {
    report(`missing ${kind} config`);
    return undefined;
  }
  const settings = given ?? {};
  const own = settings['http_config'] as HttpConfig | undefined;
  // Alertmanager does not resolve the relative paths in this type's own http_config.
  const effective = inheritHttp(own, http, kind === 'incidentio' ? (path) => path : join);
  const complete = withDefaults(settings, {
    ...schema.defaults,
    ...schema.defaultsFor?.(settings),
  });
  const inherited = { defaults, http: { own, effective } };
  const config = schema.resolve(complete, inherited, report);
  const sendResolved = (complete['send_resolved'] as boolean | undefined) ?? schema.sendResolved;
  const all = schema.complete({ ...complete, http_config: effective }, inherited);
  const shown = schema.hasHttpConfig === false ? undefined : all['http_config'];
  // Safe: the result comes from this type's schema.
  return {
    kind,
    index,
    sendResolved,
    settings,
    complete: all,
    http: shown,
    config,
  } as IntegrationConfig;
}

function withDefaults(given: GivenSettings, defaults: GivenSettings): GivenSettings {
  const complete: Record<string, unknown> = { ...given };
  for (const [key, value] of Object.entries(defaults)) complete[key] ??= value;
  return complete;
}

/** A receiver's `http_config` replaces the global one entirely. */
function inheritHttp(
  own: HttpConfig | undefined,
  global: HttpConfig,
  join: (path: string) => string,
): HttpConfig {
  return own === undefined ? global : joinHttpPaths(own, join);
}
