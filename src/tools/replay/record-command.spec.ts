import { describe, expect, it } from '@jest/globals';
import type { Labels } from '../../contract/common.ts';
import { parseRecording } from './recording/recording-file.ts';
import { type CliResult, runTestCli } from '../../cli/testing/run-cli.ts';

const PERIOD = ['--from=2020-01-06T00:00:00Z', '--to=2020-01-06T02:00:00Z'];
const FROM_S = Date.parse('2020-01-06T00:00:00Z') / 1000;

/** All times in this file are seconds since the start of the period. */
const range = (first: number, last: number, step = 30): number[] =>
  Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, i) => first + i * step);

interface Store {
  readonly alerts?: readonly (readonly [Labels, readonly number[]])[];
  readonly up?: readonly number[];
  /** Null for a store without the endpoints for its configuration and rules. */
  readonly config?: string | null;
  readonly warnings?: readonly string[];
  /** The longest period that a query may cover. */
  readonly limitS?: number;
  /** Every query of `up` that ends after this time fails. */
  readonly upFailsAfterS?: number;
  /** Whether alerts have a staleness marker between their samples. */
  readonly isStale?: boolean;
}

function prometheus({
  alerts = [[{}, [60]]],
  up = range(-300, 7200, 60),
  config = 'global: {}',
  warnings,
  limitS = Infinity,
  upFailsAfterS = Infinity,
  isStale = false,
}: Store): typeof fetch {
  const matrix = (series: typeof alerts, fromS: number, toS: number): Response => {
    if (toS - fromS > limitS)
      return Response.json(
        { error: 'query processing would load too many samples' },
        { status: 422 },
      );
    const result = series.map(([labels, times]) => ({
      metric: { __name__: 'ALERTS', alertname: 'A', alertstate: 'firing', ...labels },
      values: times
        .map((s) => FROM_S + s)
        .filter((s) => s > fromS && s <= toS)
        .map((s) => [s, '1']),
    }));
    return Response.json({ data: { result }, warnings });
  };
  return async (url) => {
    const { pathname, searchParams } = url as URL;
    const param = (name: string): number => Number(/[\d.]+/.exec(searchParams.get(name) ?? ''));
    if (pathname.endsWith('/query'))
      return matrix(alerts, param('time') - param('query'), param('time'));
    if (searchParams.get('query')?.startsWith('ALERTS{') === true)
      return matrix(isStale ? [] : [[{}, [param('end') - FROM_S]]], param('end') - 1, param('end'));
    if (param('end') > FROM_S + upFailsAfterS)
      return Response.json(
        { error: 'the number of matching series exceeds 300000' },
        { status: 422 },
      );
    if (pathname.endsWith('/query_range')) return matrix([[{}, up]], param('start'), param('end'));
    if (config === null) return new Response('unsupported path', { status: 400 });
    return Response.json({
      data: {
        yaml: config,
        groups: [
          { interval: 30, rules: [{ name: 'A' }, { name: 'B' }, { name: 'Twice' }] },
          { interval: 120, rules: [{ name: 'Twice' }] },
        ],
      },
    });
  };
}

const COMMAND = ['replay', 'record', '--prometheus.url=http://localhost:9090', ...PERIOD];

function record(store: Store, ...flags: string[]): Promise<CliResult> {
  return runTestCli([...COMMAND, ...flags], { fetch: prometheus(store) });
}

function periodsOf({ out }: CliResult): string[] {
  return parseRecording(out, 'out').firings.map(({ startsAtMs, endsAtMs }) =>
    [startsAtMs, endsAtMs].map((ms) => (ms === undefined ? '' : ms / 1000 - FROM_S)).join('..'),
  );
}

describe('from Prometheus', () => {
  it.each([
    ['ends a firing one evaluation after its last sample', [60], ['60..90']],
    ['starts a new firing after a missing sample', [60, 90, 150], ['60..120', '150..180']],
    ['joins a firing across queries', range(3000, 4200), ['3000..4230']],
    ['keeps a firing that spans the whole period', range(-600, 7170), ['-300..']],
    ['omits a firing that ended before the period', [-120, 60], ['60..90']],
  ])('%s', async (_, times, expected) => {
    expect(periodsOf(await record({ alerts: [[{}, times]] }))).toEqual(expected);
  });

  it.each([
    ['was longer', [...range(0, 3600, 120), 4200, 4320], ['0..3720', '4200..4440']],
    [
      'is lowered during a firing',
      [...range(0, 360, 120), ...range(450, 600), 660],
      ['0..630', '660..690'],
    ],
    [
      'was shorter',
      [...range(0, 50, 10), 80, ...range(200, 230, 10)],
      ['0..60', '80..90', '200..240'],
    ],
    ['is raised during a firing', [...range(0, 50, 10), ...range(85, 175)], ['0..205']],
    [
      'was longer for a while',
      [0, 30, 60, ...range(600, 1800, 60), 3000, 3030],
      ['0..90', '600..1860', '3000..3060'],
    ],
    [
      'is unchanged, and the alert flaps',
      [0, 30, 90, 150, 210],
      ['0..60', '90..120', '150..180', '210..240'],
    ],
    ['is unchanged, and a reload shifts it', [0, 30, 37, 67, 97, 104, 134], ['0..164']],
  ])('records a rule whose interval %s', async (_, times, expected) => {
    expect(periodsOf(await record({ alerts: [[{}, times]] }))).toEqual(expected);
  });

  it.each([
    ['its pending samples', { alertstate: 'pending' }],
    ['another rule with the same interval', { alertname: 'B' }],
  ])('takes the past interval of a short firing from %s', async (_, labels) => {
    const alerts = [
      [labels, [-60, 0, 60]],
      [{}, [120, 180]],
    ] as const;
    expect(periodsOf(await record({ alerts }))).toContain('120..240');
  });

  it('does not apply the past interval of a rule after that of other rules has changed', async () => {
    const alerts = [
      [{}, [0, 120, 240, 1020, 1110]],
      [{ alertname: 'B' }, [...range(0, 480, 120), ...range(510, 1200)]],
    ] as const;
    expect(periodsOf(await record({ alerts }))).toEqual([
      '0..360',
      '0..1230',
      '1020..1050',
      '1110..1140',
    ]);
  });

  it('keeps the firings of an alert that resolves at every other evaluation', async () => {
    const times = range(0, 900, 60);
    expect(periodsOf(await record({ alerts: [[{}, times]], isStale: true }))).toEqual(
      times.map((start) => `${start}..${start + 30}`),
    );
  });

  it('splits no firing of a slower rule with the same name', async () => {
    const alerts = [
      [{ alertname: 'Twice', severity: 'critical' }, range(0, 900)],
      [{ alertname: 'Twice', severity: 'warning' }, [300, 420]],
    ] as const;
    expect(periodsOf(await record({ alerts }))).toEqual(['0..930', '300..540']);
  });

  it('only warns if the search for gaps fails, and keeps the gaps that it has found', async () => {
    const result = await record({ up: range(600, 7200, 60), upFailsAfterS: 3600 });
    expect([result.code, periodsOf(result)]).toEqual([0, ['60..90']]);
    expect(result.err).toMatch(
      /^Warning: no samples.*\nWarning: failed to search for gaps.*exceeds 300000.*\nRecorded/,
    );
  });

  it('infers the interval of an unlisted rule', async () => {
    const result = await record({ alerts: [[{ alertname: 'Deleted' }, [0, 120, 240, 480]]] });
    expect(periodsOf(result)).toEqual(['0..360', '480..600']);
  });

  it.each([
    ['ten minutes', [...range(0, 3000, 600), ...range(4800, 6000, 600)], ['0..3600', '4800..6600']],
    ['half an hour', range(300, 5700, 1800), ['300..']],
    [
      'a minute, from irregular samples',
      [0, 600, 1500, 3000],
      ['0..60', '600..660', '1500..1560', '3000..3060'],
    ],
  ])('infers an interval of %s', async (_, times, expected) => {
    expect(periodsOf(await record({ alerts: [[{ alertname: 'Deleted' }, times]] }))).toEqual(
      expected,
    );
  });

  it('records the same in smaller windows if a query exceeds a limit', async () => {
    const alerts = [
      [{}, range(3000, 4200)],
      [{ alertname: 'Deleted' }, range(0, 900, 180)],
    ] as const;
    expect(await record({ alerts, limitS: 100 })).toEqual(await record({ alerts }));
  });

  it('names the limit that even one minute exceeds', async () => {
    expect(await record({ limitS: 30 })).toEqual({
      code: 1,
      out: '',
      err: expect.stringMatching(
        /too many samples; even the minute from .* raise the store's limit/,
      ),
    });
  });

  it('sends the query string, and reports a plain-text error without it', async () => {
    const { err } = await runTestCli(
      ['replay', 'record', '--prometheus.url=http://localhost:9090/?key=secret'],
      {
        fetch: async (url) =>
          new Response(`no org id in ${(url as URL).search}\n`, { status: 401 }),
      },
    );
    expect(err).toContain('server returned 401: no org id in ?<secret>&query=ALERTS');
  });

  it('records when an alert is pending again, but not as a firing', async () => {
    const { out } = await record({
      alerts: [
        [{}, [60]],
        [{ alertstate: 'pending' }, [30, 300, 330]],
      ],
    });
    expect(parseRecording(out, 'out').firings).toMatchObject([
      { pendingAgainAtMs: (FROM_S + 300) * 1000 },
    ]);
  });

  it('adds external labels without replacing those of the alert', async () => {
    const config = 'global: { external_labels: { site: a, team: b, shard: 01 } }';
    const { out } = await record({ alerts: [[{ team: 'db' }, [60]]], config }, '--label=site=c');
    expect(parseRecording(out, 'out').firings[0]?.labels).toEqual({
      alertname: 'A',
      site: 'c',
      team: 'db',
      shard: '01',
    });
  });

  it('warns of an HA pair, and merges its firings once the replica label is removed', async () => {
    const alerts = [
      [{ replica: 'a' }, [60, 90]],
      [{ replica: 'b' }, [70, 100]],
    ] as const;
    expect((await record({ alerts })).err).toContain('HA pair; merge them with --label=replica=');
    const merged = await record({ alerts }, '--label=replica=');
    expect([periodsOf(merged), merged.err]).toEqual([['60..130'], 'Recorded 1 firing.\n']);
  });

  it.each(['alert_relabel_configs: [{}]', 'alertmanagers: [{ alert_relabel_configs: [{}] }]'])(
    'requires --ignore-relabeling for %s',
    async (alerting) => {
      const config = `{ global: {}, alerting: { ${alerting} } }`;
      expect(await record({ config })).toMatchObject({ code: 2, out: '' });
      expect((await record({ config }, '--ignore-relabeling')).out).toContain(
        '"ignoresRelabeling":true',
      );
    },
  );

  it('stores unknown external labels, gaps and query warnings', async () => {
    const { out } = await record({
      config: null,
      up: range(600, 3600, 60),
      warnings: ['store down'],
    });
    expect(parseRecording(out, 'out').warnings).toEqual([
      expect.stringContaining('set them with --label'),
      'no samples of up or ALERTS from 2020-01-06T00:00:00.000Z to 2020-01-06T00:09:00.000Z',
      'no samples of up or ALERTS from 2020-01-06T01:00:00.000Z to 2020-01-06T01:59:00.000Z',
      'query warning: store down',
    ]);
  });

  it('reports unknown external labels and relabeling if --label only removes a label', async () => {
    const { out } = await record({ config: null }, '--label=prometheus_replica=');
    expect(parseRecording(out, 'out')).toMatchObject({
      warnings: [expect.stringContaining('external labels may be missing')],
      ignoresRelabeling: true,
    });
  });

  it('writes nothing and exits with 2 if no alert fired', async () => {
    expect(await record({ alerts: [] })).toEqual({
      code: 2,
      out: '',
      err: expect.stringContaining('no alert fired'),
    });
  });

  it('shows progress on a terminal', async () => {
    const written: string[] = [];
    const io = {
      out: () => undefined,
      err: (text: string) => written.push(text),
      isTerminal: () => true,
    };
    await runTestCli(COMMAND, { fetch: prometheus({}), io });
    expect(written.slice(-3)).toEqual([
      '\r\x1b[KRecording: 83%',
      '\r\x1b[K',
      'Recorded 1 firing.\n',
    ]);
    expect((await record({})).err).toBe('Recorded 1 firing.\n');
  });

  it("reports the server's error, and does not send $TOCSIN_TOKEN", async () => {
    const { env } = process;
    process.env = { ...env, TOCSIN_TOKEN: 'secret' };
    const { code, err } = await runTestCli(COMMAND, {
      fetch: async (_, init) =>
        Response.json({ error: `headers ${JSON.stringify(init?.headers)}` }, { status: 422 }),
    }).finally(() => (process.env = env));
    expect([code, err]).toEqual([1, 'tocsin: error: server returned 422: headers {}\n']);
  });
});

it("reads every page of Tocsin's history with its gaps, without annotations", async () => {
  const alert = (labels: Labels): object => ({
    labels,
    annotations: { summary: 'private' },
    startsAt: '2020-01-06T00:01:00Z',
  });
  const responses = [
    { gaps: [{ reason: 'pruned', to: '2020-01-06T00:00:30Z' }] },
    { alerts: [alert({ alertname: 'B' })], next: 'a' },
    { alerts: [alert({ alertname: 'A' })], unavailablePeers: ['b'] },
  ];
  const result = await runTestCli(
    ['replay', 'record', '--alertmanager.url=http://localhost:9093', ...PERIOD],
    {
      fetch: async () => Response.json(responses.shift()),
    },
  );
  expect(periodsOf(result)).toEqual(['60..', '60..']);
  expect(result.out).not.toContain('private');
  expect(parseRecording(result.out, 'out').warnings).toEqual([
    'no response from peer b',
    'history may be incomplete before 2020-01-06T00:00:30Z: a retention limit applied',
  ]);
});
