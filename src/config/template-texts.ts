import { Secret } from '../base/secret.ts';
import { forEachInSteps, type Steps } from '../base/time-slices.ts';
import type { ReceiverKind } from '../receivers/kinds.ts';
import {
  type IntegrationConfig,
  isDeclared,
  listKey,
  type ReceiverConfig,
} from '../receivers/schema.ts';
import type { TextToCheck } from '../templates/template-library.ts';
import type { Config } from './config.ts';
import { formatOrigin, type Origin } from './extension-files/origins.ts';
import type { Locators } from './extension-files/merged-document.ts';
import { formatPath, type Path } from './problem.ts';

export interface InlineTemplate extends TextToCheck {
  readonly file: keyof Locators;
  readonly path: Path;
  readonly sendResolved: boolean;
}

/** Selects the values to search for templates. */
interface Extractor {
  /** An integration's settings, keyed as in the YAML file. */
  readonly settings: (integration: IntegrationConfig) => object;
  /** Returns undefined to skip secrets. */
  readonly reveal: (secret: Secret) => string | undefined;
}

/** The configuration's inline templates with their paths. Excludes secrets and defaults. */
export function* inlineTemplates(config: Config): Steps<readonly InlineTemplate[]> {
  const extractor: Extractor = {
    settings: (each) => (each.kind === 'webhook' ? each.config : each.settings),
    reveal: () => undefined,
  };
  const templates: InlineTemplate[] = [];
  yield* forEachInSteps(receiversOf(config), (each) => templates.push(...textsOf(each, extractor)));
  return templates;
}

/** Returns a function that finds a template's path from its receiver and text. Includes secrets and defaults. */
export function templateLocator(config: Config): (receiver: string, text: string) => string {
  const extractor: Extractor = {
    settings: (each) => (each.kind === 'webhook' ? each.config : each.complete),
    reveal: (secret) => secret.reveal(),
  };
  // Searches on demand, because only a failed template needs it.
  let byName: ReadonlyMap<string, readonly ReceiverAt[]> | undefined;
  return (receiver, text) => {
    byName ??= Map.groupBy(receiversOf(config), (each) => each.receiver.name);
    const [location = '', ...more] = (byName.get(receiver) ?? [])
      .flatMap((each) => textsOf(each, extractor))
      .flatMap((each) => (each.text === text ? each.location : []));
    return more.length === 0 ? location : `${location} and ${more.length} more`;
  };
}

/** A receiver with the integrations that one file defines. */
interface ReceiverAt {
  readonly receiver: ReceiverConfig;
  readonly path: Path;
  readonly file: keyof Locators;
  /** Undefined for a main file without teams. */
  readonly origin: Origin | undefined;
}

function receiversOf({ receivers, extensions, teams }: Config): readonly ReceiverAt[] {
  const added = new Map(extensions?.receivers.map((each) => [each.name, each.integrations.length]));
  // Integrations from the extensions file come last, and are reported with their path in that file.
  const own = receivers.filter(isDeclared).map(({ integrations, ...receiver }) => ({
    ...receiver,
    integrations: integrations.slice(0, integrations.length - (added.get(receiver.name) ?? 0)),
  }));
  // Fields add no template syntax, so one person stands for all.
  const methods = (extensions?.contactMethods ?? []).map(
    ({ name }) =>
      receivers.find(({ contact }) => contact?.method === name && contact.copyOf === undefined) ?? {
        name,
        labels: {},
        integrations: [],
      },
  );
  const at = (section: string, list: readonly ReceiverConfig[], file: keyof Locators) => {
    const origin = (file === 'main' ? teams : extensions)?.origin;
    return list.map((receiver, index) => ({ receiver, path: [section, index], file, origin }));
  };
  return [
    ...at('receivers', own, 'main'),
    ...at('receivers', extensions?.receivers ?? [], 'extensions'),
    ...at('contact_methods', methods, 'extensions'),
  ];
}

function textsOf(
  { receiver, path: receiverPath, file, origin }: ReceiverAt,
  extractor: Extractor,
): InlineTemplate[] {
  return receiver.integrations.flatMap((integration) => {
    const { kind, index, sendResolved } = integration;
    const path = [...receiverPath, listKey(kind), index];
    return (
      Object.entries(extractor.settings(integration))
        .filter(([key]) => NO_TEMPLATES[kind]?.includes(key) !== true)
        // The HTTP settings of a webhook, which can be inherited, hold no templates.
        .filter(([key]) => kind !== 'webhook' || key !== 'http')
        .flatMap(([key, value]) =>
          templatesIn(value, [...path, key], isHtml(integration, key), extractor),
        )
        .map((found) => ({
          ...found,
          file,
          sendResolved,
          location: origin ? formatOrigin(origin, found.path) : formatPath(found.path),
        }))
    );
  });
}

/** Keys whose values are not notification templates. */
const NO_TEMPLATES: Partial<Record<ReceiverKind, readonly string[]>> = {
  discord: ['username', 'avatar_url'],
  http: ['query', 'form', 'json', 'success_pattern'],
};

function isHtml(integration: IntegrationConfig, key: string): boolean {
  if (integration.kind === 'telegram' && key === 'message') {
    return (integration.settings['parse_mode'] ?? 'HTML') === 'HTML';
  }
  return integration.kind === 'email' && key === 'html';
}

function templatesIn(
  value: unknown,
  path: Path,
  html: boolean,
  extractor: Extractor,
): Omit<InlineTemplate, 'file' | 'location' | 'sendResolved'>[] {
  const text = value instanceof Secret ? extractor.reveal(value) : value;
  if (typeof text === 'string') return text.includes('{{') ? [{ path, text, isHtml: html }] : [];
  if (typeof text !== 'object' || text === null) return [];
  if (Array.isArray(text)) {
    return text.flatMap((item, i) => templatesIn(item, [...path, i], html, extractor));
  }
  return Object.entries(text).flatMap(([key, item]) =>
    templatesIn(item, [...path, key], html, extractor),
  );
}
