import { describe, expect, it } from '@jest/globals';
import { headersFor, type Hop, nextHop } from './redirects.ts';

const FIRST = 'https://a.example/start?x=1';
const post: Hop = { method: 'POST', url: FIRST, body: 'body', leftHost: false };

function next(hop: Hop, status: number, location: string | undefined): Hop | undefined {
  return nextHop(hop, FIRST, { status, headers: { location }, body: '' });
}

describe('nextHop', () => {
  it.each([
    [301, 'GET', ''],
    [302, 'GET', ''],
    [303, 'GET', ''],
    [307, 'POST', 'body'],
    [308, 'POST', 'body'],
  ])('follows %i with %s and the body %j', (status, method, body) => {
    expect(next(post, status, '/next')).toEqual({
      method,
      body,
      url: 'https://a.example/next',
      leftHost: false,
    });
  });

  it.each([
    [301, 'http://a.example/hook?x=1', 'https://a.example/hook?x=1', 'POST'],
    [301, 'https://a.example/hook', 'https://b.example/hook', 'POST'],
    [301, 'https://a.example/hook', '/hook/', 'POST'],
    [302, 'https://a.example/hook', 'https://a.example:8443/hook', 'POST'],
    [302, 'http://a.example/', 'https://a.example/', 'POST'],
    [302, 'https://a.example/', 'https://b.example/', 'GET'],
    [302, 'https://a.example/hook', '/hook/', 'GET'],
    [302, 'https://a.example/hook', '/hook', 'GET'],
    [301, 'https://a.example/hook', '/hook?done=1', 'GET'],
    [301, 'https://a.example/hook', 'http://a.example/hook', 'GET'],
    [303, 'http://a.example/hook', 'https://a.example/hook', 'GET'],
  ])('follows %i from %s to %s with %s', (status, url, location, method) => {
    const body = method === 'POST' ? 'body' : '';
    expect(next({ ...post, url }, status, location)).toMatchObject({ method, body });
  });

  it.each([200, 300, 304, 305, 400])('does not follow %i, regardless of Location', (status) => {
    expect(next(post, status, '/next')).toBeUndefined();
  });

  it('does not follow a response without Location', () => {
    expect(next(post, 302, undefined)).toBeUndefined();
  });

  it.each([
    ['https://a.example:444/', false],
    ['http://a.example/', false],
    ['https://sub.a.example/', false],
    ['https://b.example/', true],
    ['https://xa.example/', true],
    ['https://a.example.evil.example/', true],
  ])('to %s has left the host: %p', (location, leftHost) => {
    expect(next(post, 307, location)?.leftHost).toBe(leftHost);
  });

  it('does not restore credentials after returning to the original host', () => {
    expect(next({ ...post, url: 'https://b.example/', leftHost: true }, 307, FIRST)?.leftHost).toBe(
      true,
    );
  });

  it('rejects an invalid Location without quoting it', () => {
    expect(() => next(post, 302, 'http://[secret')).toThrow(/^failed to parse Location header$/);
  });
});

describe('headersFor', () => {
  const headers = [
    'user-agent',
    'u',
    'Content-Type',
    'application/json',
    'Cookie',
    'c',
    'x-own',
    '1',
  ];

  it('drops the body headers with the body', () => {
    const hop = { ...post, method: 'GET', body: '' };
    expect(headersFor(hop, 'POST', headers)).toEqual([
      'user-agent',
      'u',
      'Cookie',
      'c',
      'x-own',
      '1',
    ]);
  });

  it('drops credentials on another host', () => {
    const kept = ['user-agent', 'u', 'Content-Type', 'application/json', 'x-own', '1'];
    expect(headersFor({ ...post, leftHost: true }, 'POST', headers)).toEqual(kept);
  });
});
