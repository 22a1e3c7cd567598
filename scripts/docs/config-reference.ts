import { fileVariantText } from '../../src/base/schema/key-docs.ts';
import { describeConfigFiles } from './config-files.ts';
import {
  reachableSections,
  sectionsOf,
  type Key,
  type KeyType,
  type Section,
} from './config-model.ts';
import { code, slug, table } from './markdown.ts';

export type ConfigPage =
  | 'configuration.md'
  | 'receivers.md'
  | 'extensions.md'
  | 'web-configuration.md'
  | 'test-file.md'
  | 'cluster-tls.md';

/** Renders the key tables of one page. */
export function renderConfigTables(page: ConfigPage): string {
  const pages = assignPages();
  const link = (section: Section, text: string): string => {
    const target = pages.get(section);
    return `[${text}](${target === page ? '' : (target ?? '')}#${slug(headingOf(section))})`;
  };
  return [...pages]
    .filter(([, sectionPage]) => sectionPage === page)
    .map(([section]) => renderSection(section, link, page))
    .join('\n\n')
    .replaceAll(`](${page}#`, '](#');
}

/** A section that several files share appears once, on the first page that reaches it. */
function assignPages(): Map<Section, ConfigPage> {
  const { main, extensions, web, test, clusterTls } = describeConfigFiles();
  const integrations = reachableSections(extensions)
    .flatMap(({ keys }) => keys)
    .filter(isIntegration)
    .flatMap(({ type }) => sectionsOf(type));
  const pages = new Map<Section, ConfigPage>();
  const assign = (page: ConfigPage, sections: readonly Section[]): void => {
    for (const section of sections) if (!pages.has(section)) pages.set(section, page);
  };
  const mainSections = reachableSections(main, (section) => integrations.includes(section));
  // Client settings are first reached from `global`, but the routing tree matters to more readers.
  const clientSections = mainSections
    .filter(({ name }) => name === 'http_config')
    .flatMap((section) => reachableSections(section));
  assign(
    'configuration.md',
    mainSections.filter((section) => !clientSections.includes(section)),
  );
  assign('configuration.md', clientSections);
  assign(
    'receivers.md',
    integrations.flatMap((section) => reachableSections(section)),
  );
  assign('extensions.md', reachableSections(extensions));
  assign('web-configuration.md', reachableSections(web));
  assign('test-file.md', reachableSections(test));
  assign('cluster-tls.md', reachableSections(clusterTls));
  return pages;
}

type Link = (section: Section, text: string) => string;

function headingOf({ name }: Section): string {
  return name === '' ? 'Top-level keys' : code(name);
}

function isIntegration({ name }: Key): boolean {
  return name.endsWith('_configs');
}

/** Such a key shares the row of `of`. One with a description or default of its own does not. */
function isFileVariant(key: Key, of: Key): boolean {
  return key.text === fileVariantText(of.name) && defaultText(key) === '';
}

function renderSection(section: Section, link: Link, page: ConfigPage): string {
  // The extensions file accepts every integration wherever it accepts one, and receivers.md lists them.
  const keys = section.keys.filter((key) => page !== 'extensions.md' || !isIntegration(key));
  const rows = keys
    // The introduction of receivers.md describes `http_config` for all integrations.
    .filter((key) => page !== 'receivers.md' || key.name !== 'http_config')
    .filter((key) => !keys.some((other) => isFileVariant(key, other)))
    .map((key) => [
      [key, ...keys.filter((other) => isFileVariant(other, key))]
        .map(({ name }) => code(name))
        .join(', '),
      typeText(key.type, key, link),
      defaultText(key),
      key.text,
    ]);
  return [
    `${section.name.includes('.') ? '###' : '##'} ${headingOf(section)}`,
    ...(section.intro === undefined ? [] : [section.intro]),
    table(['Key', 'Type', 'Default', 'Description'], rows) || 'Has no keys.',
    ...(keys.length < section.keys.length
      ? [
          'Also accepts every [integration](receivers.md), such as `email_configs` or `http_configs`.',
        ]
      : []),
  ].join('\n\n');
}

function typeText(type: KeyType, key: Key, link: Link): string {
  switch (type.kind) {
    case 'scalar':
      return key.template === true ? 'template' : type.name;
    case 'enum':
      return type.values.map(code).join(', ');
    case 'section':
      return link(type.section, type.section.name.split('.').at(-1) ?? '');
    case 'list':
    case 'map':
      return `${type.kind} of ${typeText(type.item, key, link)}`;
    case 'union':
      return type.options.map((option) => typeText(option, key, link)).join(' or ');
  }
}

function defaultText(key: Key): string {
  if (key.required === true) return 'required';
  if (key.defaultText !== undefined) return key.defaultText;
  if (key.default !== undefined) return valueText(key.default);
  return key.type.kind === 'scalar' && key.type.name === 'boolean' ? code('false') : '';
}

function valueText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return code(String(value));
  if (Array.isArray(value)) return code(`[${value.join(', ')}]`);
  return Object.entries(value)
    .map(([name, item]) => code(`${name}: ${String(item)}`))
    .join('<br>');
}
