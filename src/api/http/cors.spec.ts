import { describe, expect, it } from '@jest/globals';
import { CorsPolicy } from './cors.ts';

const KARMA = 'https://karma.example.org';
const OTHER = 'https://other.example.com';

type CorsFlags = ConstructorParameters<typeof CorsPolicy>[0];

function policyOf(flags: Partial<CorsFlags>, hasAccessControl = false): CorsPolicy {
  const defaults = { webAllowOrigins: [], webCorsOrigins: [], webCorsWildcard: true };
  return new CorsPolicy({ ...defaults, ...flags }, () =>
    hasAccessControl ? { proxyHeaders: ['remote-user'] } : undefined,
  );
}

/** What a preflight allows: the origin, followed by `with credentials` if so, or `denied`. */
function preflight(policy: CorsPolicy, origin: string, method: string, requested?: string): string {
  const response = policy.preflightHeaders({
    headers: {
      origin,
      'access-control-request-method': method,
      'access-control-request-headers': requested,
    },
  });
  expect(response['vary']).toContain('Origin');
  const suffix = response['access-control-allow-credentials'] === 'true' ? ' with credentials' : '';
  return `${response['access-control-allow-origin'] ?? 'denied'}${suffix}`;
}

describe.each<[string, Partial<CorsFlags>]>([
  ['--web.cors-wildcard', {}],
  ['--web.allow-origin=*', { webAllowOrigins: ['*'] }],
])('%s', (_, flags) => {
  it.each([
    ['POST', undefined, '*'],
    ['POST', 'Content-Type, accept', '*'],
    ['DELETE', undefined, 'denied'],
    ['POST', 'authorization', 'denied'],
  ])('answers a preflight of %s with headers %s: %s', (method, headers, expected) => {
    expect(preflight(policyOf(flags), OTHER, method, headers)).toBe(expected);
  });
});

describe('an origin in --web.allow-origin', () => {
  const flags = { webAllowOrigins: [KARMA] };

  it.each(['GET', 'POST', 'DELETE'])('may use %s with credentials', (method) => {
    const policy = policyOf(flags);
    expect(preflight(policy, KARMA, method, 'authorization')).toBe(`${KARMA} with credentials`);
    expect(policy.responseHeaders({ method, headers: { origin: KARMA } })).toEqual({
      'access-control-allow-origin': KARMA,
      'access-control-allow-credentials': 'true',
    });
  });

  it('does not extend its rights to other origins', () => {
    const policy = policyOf(flags);
    expect(['GET', 'DELETE'].map((method) => preflight(policy, OTHER, method))).toEqual([
      '*',
      'denied',
    ]);
  });

  it('is the only one allowed without --web.cors-wildcard, or with access control', () => {
    for (const policy of [policyOf({ ...flags, webCorsWildcard: false }), policyOf(flags, true)]) {
      expect(preflight(policy, KARMA, 'GET')).toBe(`${KARMA} with credentials`);
      expect(preflight(policy, OTHER, 'GET')).toBe('denied');
    }
  });
});

describe('--web.cors.origin', () => {
  it.each([
    [String.raw`https://(karma|grafana)\.example\.org`, KARMA, KARMA],
    [KARMA, KARMA, KARMA],
    ['.*', OTHER, OTHER],
    ['*', OTHER, OTHER],
    [KARMA, OTHER, 'denied'],
    [KARMA, `${KARMA}.example.com`, 'denied'],
    ['', OTHER, 'denied'],
  ])('%j answers a preflight from %s: %s', (pattern, origin, expected) => {
    expect(preflight(policyOf({ webCorsOrigins: [pattern] }), origin, 'POST')).toBe(expected);
  });

  it.each([
    ['DELETE', undefined, KARMA],
    ['GET', 'Authorization, traceparent', KARMA],
    ['PUT', undefined, 'denied'],
    ['POST', 'content-type, X-Forwarded-Host', 'denied'],
    ['GET', 'x-forwarded-user', 'denied'],
  ])('answers a preflight of %s with headers %s: %s', (method, headers, expected) => {
    expect(preflight(policyOf({ webCorsOrigins: ['.*'] }), KARMA, method, headers)).toBe(expected);
  });

  it('denies the header in which a proxy identifies the user', () => {
    const policy = policyOf({ webCorsOrigins: ['.*'] }, true);
    expect(preflight(policy, KARMA, 'GET', 'Remote-User')).toBe('denied');
  });
});
