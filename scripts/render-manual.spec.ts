import { describe, expect, it } from '@jest/globals';
import { MANUAL_PATHS } from '../src/web/manual/manual-links.ts';
import type { RenderedNode } from '../src/web/manual/rendered-page.ts';
import { readRepositoryFile } from './docs/repository.ts';
import { renderPage } from './render-manual.ts';

function toHtml(node: RenderedNode): string {
  if (typeof node === 'string') return node;
  const href = node.attributes?.['href'];
  const start = href === undefined ? node.tag : `${node.tag} href="${href}"`;
  return `<${start}>${node.children.map(toHtml).join('')}</${node.tag}>`;
}

describe('renderPage', () => {
  it.each([
    ['## A `b`', '<h2>A <code>b</code></h2>'],
    ['**a** _b_ \\* &lt;', '<p><strong>a</strong> <em>b</em> * <</p>'],
    ['```yaml\n# a: `b`\n```', '<pre><code># a: `b`</code></pre>'],
    ['1. a\n   - b', '<ol><li><p>a</p><ul><li><p>b</p></li></ul></li></ol>'],
    [
      '| a |\n| - |\n| b |',
      '<table><thead><tr><th>a</th></tr></thead><tbody><tr><td>b</td></tr></tbody></table>',
    ],
    ['[a](https://example.org/)', '<p><a href="https://example.org/">a</a></p>'],
    ['[a](../other.md#b)', '<p>a<small> (other.md)</small></p>'],
    ['[a](guides/silences.md#b)', '<p><a href="#/help/silences/b">a</a></p>'],
    ['## A\n\n[b](demo.md#set-up-a-local-environment)\n\n### C\n\n## D', '<h2>D</h2>'],
  ])('renders %j', async (markdown, html) => {
    const { content } = await renderPage('docs/page.md', markdown);
    expect(content.map(toHtml).join('')).toBe(html);
  });

  it('reports the line of unsupported syntax', async () => {
    await expect(renderPage('docs/page.md', '# A\n\n<b>c</b>')).rejects.toThrow(
      'docs/page.md:3: unsupported Markdown (html)',
    );
  });
});

describe("the web UI's help pages", () => {
  const paths = Object.values(MANUAL_PATHS);

  it.each(paths)('%s is in the manual, and can be rendered', async (path) => {
    const markdown = readRepositoryFile(path);
    const { title } = await renderPage(path, markdown);
    expect(markdown.split('\n')[0]).toBe(`# ${title}`);
  });

  it.each(paths)('%s is an input of the container image', (path) => {
    expect(readRepositoryFile('.dockerignore').split('\n')).toContain(`!${path}`);
  });
});
