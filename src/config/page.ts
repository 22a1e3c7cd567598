import { nearest } from '../base/nearest.ts';
import { list, object, oneOf, optional, text, transform } from '../base/schema/schema.ts';
import type { Report, Schema } from '../base/schema/schema.ts';
import type { MatcherParser } from '../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../labels/matchers/matcher.ts';
import { matcherList } from '../labels/schema.ts';
import type { ExtensionSection, MainNames, SectionContext } from './extension-section.ts';

/** The `page` section of the extensions file: web UI defaults, which a user's own settings override. */
export interface PageConfig {
  /** Undefined uses the browser's language. */
  readonly language: 'en' | 'zh' | undefined;
  readonly views: readonly PageView[];
  /** The view to open first. Undefined shows all alerts. */
  readonly startView: string | undefined;
}

/** A named alert filter. */
export interface PageView {
  readonly name: string;
  readonly matchers: readonly Matcher[];
  readonly receiver: string | undefined;
}

/** The web UI shows each view as a tab. */
const MAX_VIEWS = 50;

export const pageSection: ExtensionSection<PageConfig> = {
  key: 'page',
  schema: pageSchema,
  check: checkReceivers,
  resolve: (page, { main }) => page && withDefinedViews(page, main),
};

function pageSchema(parser: MatcherParser): Schema<PageConfig | undefined> {
  const shape = {
    language: optional(
      oneOf(
        ['en', 'zh'],
        (given) => `invalid language ${JSON.stringify(given)}: expected en or zh`,
      ),
    ),
    views: list(viewSchema(parser)),
    start_view: text(),
  };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const views = (given.views ?? []).filter((each) => each !== undefined);
    const startView = given.start_view === '' ? undefined : given.start_view;
    checkNames(views, startView, report);
    return { language: given.language, views, startView };
  });
}

function viewSchema(parser: MatcherParser): Schema<PageView | undefined> {
  const shape = { name: text(), matchers: matcherList(parser), receiver: text() };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { name = '', matchers = [], receiver = '' } = given;
    if (name.trim() === '') report('missing name in view');
    if (matchers.length === 0 && receiver === '')
      report('invalid view: expected matchers, a receiver or both');
    return { name, matchers, receiver: receiver === '' ? undefined : receiver };
  });
}

function checkNames(
  views: readonly PageView[],
  startView: string | undefined,
  report: Report,
): void {
  const names = views.map(({ name }) => name);
  if (names.length > MAX_VIEWS)
    report(`too many views: ${names.length} (limit: ${MAX_VIEWS})`, { path: ['views'] });
  for (const [i, name] of names.entries())
    if (names.indexOf(name) !== i)
      report(`${JSON.stringify(name)} is not unique in views`, {
        code: 'duplicate_name',
        path: ['views', i, 'name'],
      });
  if (startView !== undefined && !names.includes(startView))
    report(`invalid start_view ${JSON.stringify(startView)}: expected the name of a view`, {
      code: 'undefined_name',
      path: ['start_view'],
    });
}

function checkReceivers({ views }: PageConfig, { main, mainFile, report }: SectionContext): void {
  const known = main.receivers.map(({ name }) => name);
  for (const [index, { receiver }] of views.entries()) {
    if (receiver === undefined || known.includes(receiver)) continue;
    const suggestion = nearest(receiver, known);
    const hint = suggestion === undefined ? '' : `, did you mean ${JSON.stringify(suggestion)}?`;
    const message = `receiver ${JSON.stringify(receiver)} is not in ${mainFile}${hint}`;
    report(message, { code: 'undefined_name', path: ['views', index, 'receiver'] });
  }
}

/** Drops the views whose receiver the main file does not define. */
function withDefinedViews(page: PageConfig, main: MainNames): PageConfig {
  const names = new Set(main.receivers.map(({ name }) => name));
  const views = page.views.filter(({ receiver }) => receiver === undefined || names.has(receiver));
  const startView = views.find(({ name }) => name === page.startView)?.name;
  return { ...page, views, startView };
}
