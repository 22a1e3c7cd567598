// Renders the pages of the manual that the web UI imports, so that neither the server nor the browser parses Markdown.
import { posix, relative } from 'node:path';
import type { ParserOptions } from 'prettier';
import { parsers } from 'prettier/plugins/markdown';
import type { Plugin } from 'vite';
import { MANUAL_PATHS, manualHref, type ManualTopic } from '../src/web/manual/manual-links.ts';
import type { RenderedNode, RenderedPage } from '../src/web/manual/rendered-page.ts';
import { slug } from './docs/markdown.ts';

/** The fields that are used here of a node of https://github.com/syntax-tree/mdast. */
interface MarkdownNode {
  readonly type: string;
  readonly children?: readonly MarkdownNode[];
  readonly value?: string;
  readonly depth?: number;
  readonly url?: string;
  /** The first number of an ordered list. */
  readonly start?: number | null;
  readonly position: { readonly start: { readonly line: number } };
}

/** The node types that are one element without attributes. */
const TAGS: Readonly<Record<string, string>> = {
  blockquote: 'blockquote',
  break: 'br',
  emphasis: 'em',
  inlineCode: 'code',
  listItem: 'li',
  paragraph: 'p',
  strong: 'strong',
  thematicBreak: 'hr',
};

/** A section with this link starts and stops a server, which a user of the web UI must not do. */
const TUTORIAL_LINK = 'demo.md#set-up-a-local-environment';

/** Turns an imported Markdown file into a module that exports its `RenderedPage` as `page`. */
export const renderManual: Plugin = {
  name: 'render-manual',
  async transform(markdown, id) {
    if (!id.endsWith('.md')) return undefined;
    const page = await renderPage(relative('.', id), markdown);
    return { code: `export const page = ${JSON.stringify(page)};`, map: null };
  },
};

/**
 * Omits images and command-line tutorials. A link to a page that the web UI lacks is followed by that page's path.
 *
 * @throws Error for raw HTML and other syntax that the web UI cannot show
 */
export async function renderPage(path: string, markdown: string): Promise<RenderedPage> {
  const root = (await parsers.markdown.parse(markdown, {} as ParserOptions)) as MarkdownNode;
  const sections: MarkdownNode[][] = [[]];
  for (const node of root.children ?? []) {
    if (node.type === 'heading' && node.depth === 2) sections.push([]);
    sections.at(-1)?.push(node);
  }
  const children = sections.filter((section) => !section.some(isTutorial)).flat();
  const title = textOf(children.find(({ type }) => type === 'heading'));
  return { path, title, content: renderContent({ ...root, children }, path) };
}

function isTutorial({ url, children = [] }: MarkdownNode): boolean {
  return url?.endsWith(TUTORIAL_LINK) === true || children.some(isTutorial);
}

function renderContent({ value, children = [] }: MarkdownNode, path: string): RenderedNode[] {
  return value === undefined ? children.flatMap((child) => render(child, path)) : [value];
}

function render(node: MarkdownNode, path: string): RenderedNode | RenderedNode[] {
  const { type, depth = 1, start, url = '' } = node;
  if (type === 'table') return renderTable(node, path);
  const children = renderContent(node, path);
  switch (type) {
    case 'text':
      return children;
    case 'image':
      return [];
    case 'heading':
      return { tag: `h${depth}`, attributes: { id: `section-${slug(textOf(node))}` }, children };
    case 'code':
      // Focusable, so that the keyboard can scroll long lines.
      return { tag: 'pre', attributes: { tabIndex: 0 }, children: [{ tag: 'code', children }] };
    case 'list':
      return typeof start === 'number'
        ? { tag: 'ol', attributes: { start }, children }
        : { tag: 'ul', children };
    case 'link':
      return renderLink(url, children, path);
  }
  const tag = TAGS[type];
  if (tag === undefined)
    throw new Error(
      `${path}:${node.position.start.line}: unsupported Markdown (${type}) in a page that the web UI includes`,
    );
  return { tag, children };
}

function renderLink(url: string, children: RenderedNode[], path: string): RenderedNode[] {
  if (/^https?:/.test(url)) {
    const attributes = { href: url, target: '_blank', rel: 'noopener noreferrer' };
    return [{ tag: 'a', attributes, children }];
  }
  const [file = '', section] = url.split('#');
  const target = file === '' ? path : posix.join(posix.dirname(path), file);
  const topics = Object.keys(MANUAL_PATHS) as ManualTopic[];
  const topic = topics.find((each) => MANUAL_PATHS[each] === target);
  return topic === undefined
    ? [...children, { tag: 'small', attributes: { className: 'soft' }, children: [` (${target})`] }]
    : [{ tag: 'a', attributes: { href: manualHref(topic, section) }, children }];
}

function renderTable({ children: rows = [] }: MarkdownNode, path: string): RenderedNode {
  const section = (tag: string, cellTag: string, of: readonly MarkdownNode[]): RenderedNode => ({
    tag,
    children: of.map(({ children: cells = [] }) => ({
      tag: 'tr',
      children: cells.map((cell) => ({ tag: cellTag, children: renderContent(cell, path) })),
    })),
  });
  return {
    tag: 'table',
    attributes: { className: 'table' },
    children: [section('thead', 'th', rows.slice(0, 1)), section('tbody', 'td', rows.slice(1))],
  };
}

function textOf(node: MarkdownNode | undefined): string {
  return node?.value ?? node?.children?.map(textOf).join('') ?? '';
}
