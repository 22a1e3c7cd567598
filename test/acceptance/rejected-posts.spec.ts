import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { eventually } from '../support/eventually.ts';
import { httpRequest } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

const PATH = '/am/api/v2/alerts';
const ALERTS = '[{"labels":{"alertname":"Down"}}]';
let server: Server;

interface Post {
  readonly method?: string;
  readonly path?: string;
  readonly type?: string;
  readonly body?: string;
}

beforeAll(async () => {
  server = await startServer({
    program: tocsinProgram(),
    config: 'route: { receiver: r }\nreceivers: [{ name: r }]\n',
    flags: ['--web.route-prefix=/am'],
    prefix: '/am',
  });
});
afterAll(() => server.stop());

async function send(post: Post): Promise<number> {
  const { method = 'POST', path = PATH, type = 'application/json', body = ALERTS } = post;
  const headers = { 'content-type': type, 'user-agent': 'Loki/3' };
  return (await httpRequest(new URL(path, server.url).href, { method, headers, body })).status;
}

/** The sum of the samples whose name and labels start with `series`. */
async function counted(series = 'tocsin_alert_posts_rejected_total'): Promise<number> {
  const { text } = await httpRequest(`${server.url}/metrics`);
  const samples = text.split('\n').filter((line) => line.startsWith(series));
  return samples.reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0);
}

function logged(reason: string): readonly string[] {
  const lines = server.program.output.split('\n');
  return lines.filter(
    (line) => line.includes('alerts rejected') && line.includes(`reason=${reason}`),
  );
}

describe('a rejected post of alerts', () => {
  it.each<[string, string, readonly Post[]]>([
    [
      'path',
      'post to /am/api/v2/alerts; in Prometheus, set path_prefix: /am',
      [{ path: '/api/v2/alerts?token=s3cret' }, { path: `/am/api/v2/s3cret${PATH}` }],
    ],
    ['api_version', 'set api_version: v2', [{ path: '/am/api/v1/alerts' }]],
    ['content_type', 'Content-Type: application/json', [{ type: 'text/plain' }]],
    [
      'body',
      'the body must be a JSON array of alerts',
      [
        { body: '[{"labels":{"port":5432}}]' },
        { body: '{"labels":{}}' },
        { body: '[{}]' },
        { body: '[' },
      ],
    ],
  ])('for its %s is counted, and logged once with the remedy', async (reason, remedy, posts) => {
    for (const post of [...posts, ...posts]) expect(await send(post)).toBeGreaterThanOrEqual(400);
    const series = `tocsin_alert_posts_rejected_total{reason="${reason}"}`;
    expect(await counted(series)).toBe(2 * posts.length);
    await eventually(() => logged(reason).length > 0, 'the rejection is logged');
    expect(logged(reason)).toEqual([expect.stringContaining(remedy)]);
    expect(logged(reason)[0]).toMatch(/level=WARN.* address=127\.0\.0\.1 user_agent=Loki\/3/);
    expect(server.program.output).not.toContain('s3cret');
    expect(await counted('tocsin_web_refused')).toBe(0);
    expect(await counted('alertmanager_alerts_invalid_total')).toBe(0);
  });
});

describe('tocsin_alert_posts_rejected_total', () => {
  it.each<[string, Post, number]>([
    ['an accepted post', {}, 200],
    ['a batch with an invalid alert', { body: '[{"labels":{"a":"b"}},{"labels":{}}]' }, 400],
    ['a post to an unrelated path', { path: '/wp-login.php?next=/api/v2/alerts' }, 404],
    ['a post without a body', { body: '' }, 422],
    ['a probe of API v1', { method: 'GET', path: '/am/api/v1/alerts', body: '' }, 410],
    ['an invalid silence', { path: '/am/api/v2/silences', body: '[' }, 400],
  ])('ignores %s', async (_name, post, status) => {
    const before = await counted();
    expect(await send(post)).toBe(status);
    expect(await counted()).toBe(before);
  });
});
