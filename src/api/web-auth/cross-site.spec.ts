import { describe, expect, it } from '@jest/globals';
import { isCrossSite, type RequestHeaders, type TrustedOrigins } from './cross-site.ts';

const NOBODY: TrustedOrigins = { own: 'https://alerts.example.com', others: new Set() };
const HOST = { host: 'am.lan:9093' };

describe('a state-changing request', () => {
  it.each<readonly [string, RequestHeaders]>([
    ['a client that is no browser', HOST],
    ['our page', { ...HOST, origin: 'http://am.lan:9093' }],
    [
      'our page, as the browser says',
      { ...HOST, 'sec-fetch-site': 'same-origin', origin: 'https://x' },
    ],
    ['the address bar', { ...HOST, 'sec-fetch-site': 'none' }],
    [
      'our page behind a proxy that rewrites the host',
      { host: '10.0.0.1', origin: 'http://a.b', 'x-forwarded-host': 'proxy, a.b' },
    ],
    [
      'our page by the external URL',
      { ...HOST, origin: 'https://alerts.example.com', 'sec-fetch-site': 'cross-site' },
    ],
    ['our page over HTTP/2', { ':authority': 'a.b', origin: 'https://a.b' }],
    ['our page with the default port', { host: 'a.b:443', origin: 'https://a.b' }],
  ])('is allowed from %s', (_, headers) => {
    expect(isCrossSite('POST', headers, NOBODY)).toBe(false);
  });

  it.each<readonly [string, RequestHeaders]>([
    ['another site', { ...HOST, origin: 'http://evil.example' }],
    ['another port of the host', { ...HOST, origin: 'http://am.lan:9090' }],
    ['a page that hides where it is from', { ...HOST, origin: 'null' }],
    ['another site, as the browser says', { ...HOST, 'sec-fetch-site': 'cross-site' }],
    [
      'a sister site, as the browser says',
      { ...HOST, 'sec-fetch-site': 'same-site', origin: 'http://am.lan:9093' },
    ],
    ['a name that begins like ours', { host: 'a.b', origin: 'https://a.b.evil' }],
    ['no host at all', { origin: 'https://a.b' }],
    ['what is no origin', { host: '', origin: 'file://' }],
  ])('is rejected from %s', (_, headers) => {
    expect(isCrossSite('POST', headers, NOBODY)).toBe(true);
    expect(isCrossSite('DELETE', headers, NOBODY)).toBe(true);
    expect(isCrossSite('WHATEVER', headers, NOBODY)).toBe(true);
    expect(isCrossSite(undefined, headers, NOBODY)).toBe(true);
  });

  it('is allowed from origins in --web.allow-origin', () => {
    const headers = { ...HOST, origin: 'https://karma.lan', 'sec-fetch-site': 'cross-site' };
    const others = (...each: readonly string[]): TrustedOrigins => ({
      own: undefined,
      others: new Set(each),
    });
    expect(isCrossSite('POST', headers, others('https://karma.lan'))).toBe(false);
    expect(isCrossSite('POST', headers, others('https://karma.lan.evil'))).toBe(true);
    expect(isCrossSite('POST', headers, others('*'))).toBe(false);
  });
});

describe('a read-only request', () => {
  it.each(['GET', 'HEAD', 'OPTIONS'])('is allowed from any origin: %s', (method) => {
    expect(isCrossSite(method, { ...HOST, origin: 'http://evil.example' }, NOBODY)).toBe(false);
  });
});
