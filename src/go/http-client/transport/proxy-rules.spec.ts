import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { proxyRules } from './proxy-rules.ts';
import type { ProxyConfig } from '../config/schema.ts';

interface Row {
  readonly noProxy: string;
  readonly url: string;
  readonly proxied: boolean;
}

const golden = JSON.parse(readFileSync(new URL('proxy-golden.json', import.meta.url), 'utf8')) as {
  readonly rows: readonly Row[];
};
const none: ProxyConfig = { proxyFromEnvironment: false, proxyConnectHeader: {} };

describe('proxyRules', () => {
  it.each(golden.rows)(
    'with NO_PROXY=$noProxy, matches Go for $url: proxied is $proxied',
    (row) => {
      const environment = {
        HTTP_PROXY: 'http://p:1',
        HTTPS_PROXY: 'http://p:1',
        NO_PROXY: row.noProxy,
      };
      const proxy = proxyRules(
        { ...none, proxyFromEnvironment: true },
        environment,
      )(new URL(row.url));
      expect(proxy !== undefined).toBe(row.proxied);
    },
  );

  it('proxies every host, including localhost, if only proxy_url is set', () => {
    const proxyFor = proxyRules({ ...none, proxyUrl: 'http://p:1' }, {});
    expect(proxyFor(new URL('http://127.0.0.1/'))?.host).toBe('p:1');
  });

  it('applies no_proxy and never proxies localhost if it is set', () => {
    const proxyFor = proxyRules({ ...none, proxyUrl: 'http://p:1', noProxy: 'a.example' }, {});
    expect(proxyFor(new URL('http://127.0.0.1/'))).toBeUndefined();
    expect(proxyFor(new URL('http://a.example/'))).toBeUndefined();
    expect(proxyFor(new URL('http://b.example/'))?.host).toBe('p:1');
  });

  it('selects the proxy by scheme and prefers the uppercase variable', () => {
    const environment = {
      HTTP_PROXY: 'http://upper:1',
      http_proxy: 'http://lower:1',
      https_proxy: 'secure:2',
    };
    const proxyFor = proxyRules({ ...none, proxyFromEnvironment: true }, environment);
    expect(proxyFor(new URL('http://a.example/'))?.href).toBe('http://upper:1/');
    expect(proxyFor(new URL('https://a.example/'))?.href).toBe('http://secure:2/');
  });

  it('ignores the environment unless configured', () => {
    expect(
      proxyRules(none, { HTTP_PROXY: 'http://p:1' })(new URL('http://a.example/')),
    ).toBeUndefined();
  });
});
