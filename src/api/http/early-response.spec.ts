import { describe, expect, it } from '@jest/globals';
import { Controller, Get } from '@nestjs/common';
import { ApiModule } from '../api.module.ts';
import { checkRequest, checkSlashes, type EarlyResponse } from './early-response.ts';
import { originForm, pathWithin } from './request-path.ts';
import { RouteTable } from './route-table.ts';
import { routesOfController, routesOfModule } from './routes.ts';

const ROUTES = routesOfModule(ApiModule);
const tableWith = (isOn: boolean): RouteTable =>
  new RouteTable(ROUTES, () => ({ isOn, areOn: isOn }) as never);
const table = tableWith(false);

function check(
  method: string,
  path: string,
  {
    accept,
    contentType,
    hasBody,
  }: { accept?: string | undefined; contentType?: string | undefined; hasBody?: boolean } = {},
): EarlyResponse | undefined {
  const headers = {
    accept,
    'content-type': contentType,
    'content-length': hasBody === true ? '2' : undefined,
  };
  return checkRequest({ method, path, headers }, table.find(path));
}

describe('slashes in a path', () => {
  it.each([
    ['/', '/api/v2', '/api/v2/'],
    ['/', '//api/v2//alerts?filter=a//b', '/api/v2/alerts?filter=a//b'],
    ['/am', '/am//api/v2/alerts', '/am/api/v2/alerts'],
    ['/am', '//am/api/v2/alerts', '/am/api/v2/alerts'],
    ['/', '/-/healthy/', '/-/healthy'],
    ['/am', '/am/metrics/?a=b', '/am/metrics?a=b'],
  ])('under %s redirect %s to %s', (prefix, url, location) => {
    expect(checkSlashes(url, prefix, table)).toMatchObject({ status: 307, headers: { location } });
  });

  it.each(['/', '/api/v2/', '/api/v2/alerts/', '/nope/', '/metrics?a=//'])(
    'are accepted in %s',
    (url) => {
      expect(checkSlashes(url, '/', table)).toBeUndefined();
    },
  );
});

describe('requests without a route', () => {
  it.each<[string, string, number, unknown]>([
    ['GET', '/api/v2/nope', 404, { code: 404, message: 'path /api/v2/nope was not found' }],
    [
      'PUT',
      '/api/v2/alerts',
      405,
      { code: 405, message: 'method PUT is not allowed, but [GET,POST] are' },
    ],
    [
      'HEAD',
      '/api/v2/status',
      405,
      { code: 405, message: 'method HEAD is not allowed, but [GET] are' },
    ],
    [
      'POST',
      '/api/v2/alerts/groups',
      405,
      { code: 405, message: 'method POST is not allowed, but [GET] are' },
    ],
  ])('%s %s of the API', (method, path, status, body) => {
    const response = check(method, path);
    expect(response?.status).toBe(status);
    expect(JSON.parse(response?.body ?? '')).toEqual(body);
  });

  it.each<[string, string, number, string]>([
    [
      'POST',
      '/api/v2/silence/x',
      405,
      '{"code":405,"message":"method POST is not allowed, but [DELETE,GET] are"}',
    ],
    [
      'GET',
      '/api/v2/silence/',
      404,
      '{"code":404,"message":"path /api/v2/silence/ was not found"}',
    ],
    [
      'GET',
      '/api/ext/v1/receivers/x/test',
      405,
      '{"code":405,"message":"method GET is not allowed, but [POST] are"}',
    ],
    [
      'POST',
      '/api/ext/v1/receivers/x/y/test',
      404,
      '{"code":404,"message":"path /api/ext/v1/receivers/x/y/test was not found"}',
    ],
    ['GET', '/nope', 404, '404 page not found\n'],
    ['GET', '/api/v1/zzz', 404, '404 page not found\n'],
    ['GET', '/-/reload', 405, 'Method Not Allowed\n'],
    ['OPTIONS', '/-/healthy', 200, ''],
  ])('%s %s elsewhere', (method, path, status, body) => {
    expect(check(method, path)).toMatchObject({ status, body });
  });

  it('prefers a fixed segment to a parameter', () => {
    expect(check('GET', '/api/ext/v1/silences/expire')).toMatchObject({
      status: 405,
      headers: { allow: 'POST' },
    });
  });
});

describe('route declarations', () => {
  it.each(['/ack/token', '/feishu/webhook'])('hide %s while its feature is off', (path) => {
    expect(table.find(path)).toBeUndefined();
    expect(tableWith(true).find(path)).toBeDefined();
  });

  it('exempt only these paths from the login', () => {
    const exempt = ROUTES.flatMap(({ path, access }) =>
      access === undefined ? [] : [`${access} ${path}`],
    );
    expect(new Set(exempt)).toEqual(
      new Set([
        'probe /-/healthy',
        'probe /-/ready',
        'link /ack/{token}',
        'link /calendar/{token}.ics',
        'sign-in /-/login',
        'sign-in /-/callback',
        'sign-in /-/logout',
        'sign-in /sign-in',
        'source /api/ext/v1/sources/{name}',
      ]),
    );
  });

  it('require @Endpoint()', () => {
    @Controller()
    class Undeclared {
      @Get()
      list(): string {
        return '';
      }
    }
    expect(() => routesOfController(Undeclared)).toThrow('Undeclared.list has no @Endpoint()');
  });
});

describe('requests with a route', () => {
  it.each([
    ['GET', '/api/v2/alerts'],
    ['GET', '/api/v2/alerts/'],
    ['POST', '/api/v2/alerts'],
    ['POST', '/api/v2/silences'],
    ['DELETE', '/api/v2/silence/11111111-2222-3333-4444-555555555555'],
    ['POST', '/api/ext/v1/receivers/a%2Fb/test'],
    ['GET', '/-/ready'],
    ['HEAD', '/-/healthy'],
    ['GET', '/metrics'],
  ])('%s %s', (method, path) => {
    expect(check(method, path)).toBeUndefined();
  });
});

describe('content types', () => {
  it.each([
    [undefined, true],
    ['*/*', true],
    ['text/html, application/*;q=0.5', true],
    ['application/json; charset=utf-8', true],
    ['text/html', false],
    ['application/json;q=0', false],
  ])('Accept: %s', (accept, isAccepted) => {
    expect(check('GET', '/api/v2/status', { accept })?.status).toBe(isAccepted ? undefined : 406);
  });

  it.each([
    ['application/json', true],
    ['Application/JSON; charset=utf-8', true],
    ['text/plain', false],
    [undefined, false],
  ])('Content-Type: %s', (contentType, isAccepted) => {
    expect(check('POST', '/api/v2/alerts', { contentType, hasBody: true })?.status).toBe(
      isAccepted ? undefined : 415,
    );
  });

  it('checks Content-Type with a body and Accept without one', () => {
    const types = { accept: 'text/html', contentType: 'text/plain' };
    for (const method of ['GET', 'POST']) {
      expect(check(method, '/api/v2/silences', types)?.status).toBe(406);
      expect(check(method, '/api/v2/silences', { ...types, hasBody: true })?.status).toBe(415);
    }
  });
});

describe('the handler label', () => {
  it.each([
    ['/api/v2/alerts', '/api/v2/alerts'],
    ['/api/v2/silence/x', '/api/v2/silence/{silenceID}'],
    ['/api/v2/silence/x/y', undefined],
    ['/xapi/v2/silence/x', undefined],
    ['/-/ready', '/-/ready'],
    ['/api/ext/v1/receivers/x/test', '/api/ext/v1/receivers/{name}/test'],
    ['/api/ext/v1/receivers/x', undefined],
    ['/nope', undefined],
  ])('of %s', (path, name) => {
    expect(table.find(path)?.path).toBe(name);
  });
});

describe('paths below a prefix', () => {
  it.each([
    ['/', '/x?y=/z', '/x'],
    ['/am', '/am/x', '/x'],
    ['/am', '/am', '/'],
    ['/am', '/amx', undefined],
    ['/%C3%BC', '/%c3%bc/x?y', '/x'],
    ['/am', '/', undefined],
  ])('%s of %s', (prefix, url, path) => {
    expect(pathWithin(prefix, url)).toBe(path);
  });
});

describe('request targets', () => {
  it.each([
    ['/x?y', '/x?y'],
    ['http://evil.example/-/healthy?x', '/-/healthy?x'],
    ['HTTPS://a:1', '/'],
    ['http://a?x=1', '/?x=1'],
    ['*', '*'],
  ])('%s is %s', (url, target) => {
    expect(originForm(url)).toBe(target);
  });
});

it('escapes the UTF-8 bytes of an HTTP/2 path', () => {
  expect(originForm('/a?site=Z\xc3\xbcrich')).toBe('/a?site=Z%c3%bcrich');
});
