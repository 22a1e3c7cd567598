import { breakMentions } from '../../texts/markup.ts';
import { telegramMarkup } from './markup.ts';

/** Telegram ignores further entities. Sources: tdlib/telegram-bot-api#820 and rubenlagus/TelegramBots#854. */
const MAX_ENTITIES = 100;

/**
 * The entities of each parse mode. `marker` is one end of an emphasis, which can contain other entities. `literal` is
 * the content of an entity that cannot, and `label` that of a link. Escapes are matched so that they are skipped.
 */
const SYNTAX: Readonly<Record<string, RegExp>> = {
  HTML: /<a\s[^>]*>(?<label>.*?)<\/a>|<(?<tag>code|pre)\b[^>]*>(?<literal>.*?)<\/\k<tag>>|(?<marker><\/?[a-z][^>]*>)|(?<![\w/])@\w+/gis,
  MarkdownV2:
    /\\.|\[(?<label>(?:\\.|[^\\\]])*)\]\((?:\\.|[^\\)])*\)|(?<tag>```|`)(?<literal>(?:\\.|[^\\])*?)\k<tag>|(?<marker>__|\|\||[*_~])|(?<![a-z\d/])@(?:[a-z\d]|\\_)+/gis,
  Markdown:
    /\\.|\[(?<label>[^\]]*)\]\([^)]*\)|(?<tag>```|[`*_])(?<literal>.*?)\k<tag>|(?<![a-z\d/])@(?:[a-z\d]|\\_)+/gis,
};

interface Entity {
  /** `kept` is a mention, or the link to the omitted alerts. */
  readonly kind: 'emphasis' | 'code' | 'link' | 'kept';
  readonly start: number;
  readonly end: number;
  /** Each end of an emphasis is half an entity. */
  readonly count: number;
  /** Replaces the entity if it is removed. */
  readonly plain: string;
}

/**
 * Removes entities until the mentions and the link to `omittedUrl` are among those that Telegram keeps: first all
 * emphasis, then all code, then the last links. The visible text stays, so no alert is omitted for its formatting.
 */
export function withinEntityLimit(text: string, parseMode: string, omittedUrl: string): string {
  const entities = entitiesOf(text, parseMode, omittedUrl);
  const needed = entities.slice(0, entities.findLastIndex(({ kind }) => kind === 'kept') + 1);
  const removed = new Set<Entity>();
  const isOverLimit = (): boolean =>
    needed.reduce((sum, each) => sum + (removed.has(each) ? 0 : each.count), 0) > MAX_ENTITIES;
  const steps = [
    entities.filter(({ kind }) => kind === 'emphasis'),
    entities.filter(({ kind }) => kind === 'code'),
    ...needed.flatMap((each) => (each.kind === 'link' ? [[each]] : [])).reverse(),
  ];
  for (const step of steps) {
    if (!isOverLimit()) break;
    for (const entity of step) removed.add(entity);
  }
  return entities
    .filter((each) => removed.has(each))
    .reduceRight(
      (rest, { start, end, plain }) => rest.slice(0, start) + plain + rest.slice(end),
      text,
    );
}

function entitiesOf(text: string, parseMode: string, omittedUrl: string): readonly Entity[] {
  const syntax = SYNTAX[parseMode];
  if (syntax === undefined) return [];
  const { escape, link, mentions = /$^/ } = telegramMarkup(parseMode);
  const asText = (literal: string): string => {
    if (parseMode === 'HTML') return breakMentions(literal.replace(/<[^>]*>/g, ''));
    return escape(parseMode === 'Markdown' ? literal : literal.replace(/\\(.)/gs, '$1'));
  };
  return [...text.matchAll(syntax)].flatMap<Entity>(({ 0: source, index: start, groups = {} }) => {
    if (source.startsWith('\\')) return [];
    const { label, tag = '', literal, marker } = groups;
    const count = marker === undefined ? Math.max(1, source.match(/<[a-z]/gi)?.length ?? 0) : 0.5;
    const entity = {
      start,
      end: start + source.length,
      count,
      plain: asText(label ?? literal ?? ''),
    };
    if (/^(?:`|code|pre)/i.test(tag)) return { ...entity, kind: 'code' };
    const isKept =
      source.search(mentions) >= 0 ||
      source.includes('tg://user?') ||
      (label !== undefined && source === link(label, omittedUrl));
    if (isKept) return { ...entity, kind: 'kept' };
    return { ...entity, kind: label === undefined ? 'emphasis' : 'link' };
  });
}
