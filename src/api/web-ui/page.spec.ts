import { describe, expect, it } from '@jest/globals';
import { createMatcher } from '../../labels/matchers/matcher.ts';
import { Page, type PageResponse } from './page.ts';

const FILES = new Map(
  Object.entries({
    'index.html': '<meta name="csp-nonce" content="__CSP_NONCE__"><script src="./assets/a-1.js">',
    'favicon.svg': '<svg/>',
    'secrets.key': 'no type, no answer',
    'assets/a-1.js': 'plain',
    'assets/a-1.js.br': 'brotli',
    'assets/a-1.js.gz': 'gzip',
    'assets/a-1.css': 'body{}',
  }).map(([name, text]) => [name, Buffer.from(text)]),
);

function get(path: string, acceptEncoding?: string, method = 'GET'): PageResponse | undefined {
  let count = 0;
  return new Page(FILES, { nonce: () => `n${++count}`, config: () => undefined }).respond({
    method,
    path,
    acceptEncoding,
  });
}

describe('the web UI', () => {
  it('uses the nonce of its content security policy', () => {
    const page = new Page(FILES, { nonce: () => 'random', config: () => undefined });
    const { headers, body } =
      page.respond({ method: 'GET', path: '/', acceptEncoding: 'br' }) ?? {};
    expect(String(body)).toContain('content="random"');
    expect(headers?.['content-security-policy']).toContain("style-src 'self' 'nonce-random'");
    expect(headers?.['content-security-policy']).not.toContain('unsafe');
    expect(headers?.['cache-control']).toBe('no-cache');
  });

  it('embeds the configured defaults', () => {
    const files = new Map([['index.html', Buffer.from('<meta content="__PAGE_DEFAULTS__">')]]);
    const view = {
      name: '"><script>$&',
      matchers: [createMatcher('=', 'team', 'R&D')],
      receiver: 'noc',
    };
    const config = { language: 'zh', views: [view], startView: view.name } as const;
    const page = new Page(files, { nonce: () => '', config: () => config });
    const { body } = page.respond({ method: 'GET', path: '/', acceptEncoding: '' }) ?? {};
    const [, written = ''] = /^<meta content="([^"<]*)">$/.exec(String(body)) ?? [];
    const read = written.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&amp;', '&');
    expect(JSON.parse(read)).toEqual({
      language: 'zh',
      startView: '"><script>$&',
      views: [{ ...view, matchers: [{ name: 'team', operator: '=', value: 'R&D' }] }],
    });
  });

  it('has a new nonce each time', () => {
    let count = 0;
    const page = new Page(FILES, { nonce: () => `n${++count}`, config: () => undefined });
    const query = (): string | undefined =>
      page.respond({ method: 'GET', path: '/', acceptEncoding: '' })?.body.toString();
    expect(query()).not.toBe(query());
  });

  it.each([
    ['gzip, deflate, br', 'brotli', 'br'],
    ['gzip;q=1.0, br;q=0', 'gzip', 'gzip'],
    ['identity', 'plain', undefined],
    ['*', 'plain', undefined],
    [undefined, 'plain', undefined],
    ['BR', 'brotli', 'br'],
  ])('responds to Accept-Encoding %j with %s', (accepted, text, coding) => {
    const { headers, body } = get('/assets/a-1.js', accepted) ?? {};
    expect([String(body), headers?.['content-encoding']]).toEqual([text, coding]);
    expect(headers).toMatchObject({
      'cache-control': 'public, max-age=31536000, immutable',
      'content-type': 'text/javascript; charset=utf-8',
      vary: 'Accept-Encoding',
    });
  });

  it('caches unhashed files for a day', () => {
    expect(get('/favicon.svg')?.headers['cache-control']).toBe('public, max-age=86400');
  });

  it.each([
    '/none',
    '/assets/',
    '/assets',
    '/index.html',
    '/secrets.key',
    '/assets/a-1.js.br',
    '/assets/../index.html',
    '/assets/%2e%2e/index.html',
    '/assets/a-1.js/',
    '//assets/a-1.js',
    '/toString',
    '/__proto__',
  ])('has nothing at %s', (path) => {
    expect(get(path)).toBeUndefined();
  });

  it('serves only GET and HEAD', () => {
    expect(get('/', '', 'HEAD')).toBeDefined();
    expect(get('/', '', 'POST')).toBeUndefined();
  });

  it('serves nothing if it was not built', () => {
    const page = new Page(new Map(), { nonce: () => '', config: () => undefined });
    expect([page.exists, page.respond({ method: 'GET', path: '/', acceptEncoding: '' })]).toEqual([
      false,
      undefined,
    ]);
  });
});
