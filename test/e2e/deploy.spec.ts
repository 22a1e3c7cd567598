import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { httpRequest } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { ChildProgram, untilReady } from '../support/process.ts';
import { type Manifest, problemsOf, readManifests } from './manifests.ts';

const ROOT = join(import.meta.dirname, '../..');
const DEPLOY = join(ROOT, 'deploy');
const NODE = join(ROOT, 'node_modules/.bin/node');

interface Rules {
  readonly groups: readonly { readonly rules: readonly { readonly alert?: string }[] }[];
}
interface Dashboard {
  readonly panels: readonly { readonly targets?: readonly { readonly expr: string }[] }[];
}

const read = (path: string): string => readFileSync(join(DEPLOY, path), 'utf8');
const run = (command: string, ...args: string[]): string =>
  execFileSync(command, args, { cwd: DEPLOY, encoding: 'utf8', stdio: 'pipe' });

describe('the Kubernetes manifests', () => {
  const manifests = readManifests(join(DEPLOY, 'kubernetes'));

  it('conform to the Kubernetes API types', () => {
    expect(manifests.map(({ kind }) => kind)).toContain('StatefulSet');
    expect(manifests.map(({ kind }) => kind)).toContain('PrometheusRule');
    expect(problemsOf(manifests)).toEqual([]);
  });

  it.each<[what: string, from: string, to: string]>([
    ['a key that there is not', '"runAsNonRoot"', '"runAsNotRoot"'],
    ['a number that is text', '"replicas":3', '"replicas":"3"'],
    ['a rule without an expression', '"expr"', '"exp"'],
  ])('fail validation with %s', (_what, from, to) => {
    const broken = JSON.parse(JSON.stringify(manifests).replace(from, to)) as Manifest[];
    expect(problemsOf(broken)).toHaveLength(1);
  });

  it.each(['StatefulSet', 'Deployment'])('drain a pod of the %s before stopping it', (kind) => {
    const containers = [{ lifecycle: { preStop: { exec: { command: ['sleep', '10'] } } } }];
    expect(manifests.find((each) => each.kind === kind)).toMatchObject({
      spec: { template: { spec: { containers, terminationGracePeriodSeconds: 40 } } },
    });
  });

  it('include the alerts of the mixin', () => {
    const rule = manifests.find(({ kind }) => kind === 'PrometheusRule');
    expect(rule).toMatchObject({ spec: parse(read('mixin/alerts.yml')) as Rules });
  });
});

describe('the mixin', () => {
  it('has valid rules that pass their Prometheus unit tests', () => {
    expect(run('promtool', 'check', 'rules', 'mixin/alerts.yml')).toContain('SUCCESS');
    expect(run('promtool', 'test', 'rules', 'mixin/alerts_test.yml')).toContain('SUCCESS');
  });

  it('has a test for every alert', () => {
    const { groups } = parse(read('mixin/alerts.yml')) as Rules;
    const tests = read('mixin/alerts_test.yml');
    const alerts = groups.flatMap(({ rules }) => rules.flatMap(({ alert }) => alert ?? []));
    expect(alerts.filter((alert) => !tests.includes(alert))).toEqual([]);
  });

  it('queries only metrics that exist', () => {
    const reference = readFileSync(join(ROOT, 'docs/reference/metrics.md'), 'utf8');
    const asked = [read('mixin/alerts.yml'), read('mixin/dashboard.json')]
      .flatMap((text) => text.match(/\b(?:alertmanager|tocsin)_\w+(?=[{[)])/g) ?? [])
      .map((name) => name.replace(/_bucket$/, ''));
    expect(new Set(asked).size).toBeGreaterThan(15);
    expect(asked.filter((name) => !reference.includes(`\`${name}\``))).toEqual([]);
  });

  // The server exports a series for every type of integration, configured or not.
  it('hides idle integrations in its dashboard', () => {
    const { panels } = JSON.parse(read('mixin/dashboard.json')) as Dashboard;
    const queries = panels
      .flatMap(({ targets = [] }) => targets.map(({ expr }) => expr))
      .filter((expr) => /by \([^)]*integration/.test(expr));
    expect(queries).not.toEqual([]);
    expect(queries.filter((expr) => !expr.endsWith(' > 0'))).toEqual([]);
  });

  it('has valid PromQL in its dashboard', () => {
    const { panels } = JSON.parse(read('mixin/dashboard.json')) as Dashboard;
    const rules = panels
      .flatMap(({ targets = [] }) => targets)
      .map(({ expr }, index) => ({
        record: `panel:${index}`,
        expr: expr.replaceAll('$__rate_interval', '5m'),
      }));
    expect(rules.length).toBeGreaterThan(20);
    const directory = mkdtempSync(join(tmpdir(), 'tocsin-mixin-'));
    try {
      const file = join(directory, 'panels.yml');
      writeFileSync(file, JSON.stringify({ groups: [{ name: 'panels', rules }] }));
      expect(run('promtool', 'check', 'rules', file)).toContain(`${rules.length} rules found`);
    } finally {
      rmSync(directory, { recursive: true });
    }
  });
});

describe('the systemd unit', () => {
  it('is accepted by systemd', () => {
    const directory = mkdtempSync(join(tmpdir(), 'tocsin-unit-'));
    try {
      const file = join(directory, 'tocsin.service');
      // The unit's command is not installed on the test machine.
      writeFileSync(file, read('systemd/tocsin.service').replace('=tocsin --', '=/bin/true --'));
      expect(run('systemd-analyze', 'verify', '--man=no', file)).toBe('');
    } finally {
      rmSync(directory, { recursive: true });
    }
  });
});

describe('the image', () => {
  const directory = mkdtempSync(join(tmpdir(), 'tocsin-image-'));
  beforeAll(() => {
    execFileSync(NODE, ['scripts/image-files.ts', directory], { cwd: ROOT });
  });
  afterAll(() => rmSync(directory, { recursive: true }));

  it('runs with only its own files, and its health check reports its state', async () => {
    const storage = mkdtempSync(join(tmpdir(), 'tocsin-data-'));
    const port = await freePort();
    const program = new ChildProgram({
      name: 'the image',
      command: join(directory, 'tocsin'),
      args: [
        `--config.file=${join(directory, 'tocsin.yml')}`,
        `--storage.path=${storage}`,
        `--web.listen-address=127.0.0.1:${port}`,
        '--cluster.listen-address=',
      ],
      cwd: storage,
    });
    const health = (path: string): ChildProgram =>
      new ChildProgram({
        name: 'the health check',
        command: NODE,
        args: [join(directory, 'dist/healthcheck.js')],
        env: { TOCSIN_HEALTH_URL: `http://127.0.0.1:${port}${path}` },
      });
    try {
      await untilReady(program, `http://127.0.0.1:${port}/-/ready`);
      expect((await httpRequest(`http://127.0.0.1:${port}/api/v2/alerts`)).status).toBe(200);
      expect((await health('/-/healthy').exited).code).toBe(0);
      expect((await health('/no-such-path').exited).code).toBe(1);
      await program.stop();
      expect((await health('/-/healthy').exited).code).toBe(1);
    } finally {
      await program.stop();
      rmSync(storage, { recursive: true });
    }
  });
});
