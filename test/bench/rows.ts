import { CONFIG_TEST_ROWS } from './config-test-stage.ts';
import { CPU_LIMIT_ROWS } from './cpu-limit-stages.ts';
import { RELOAD_ROWS } from './reload-stage.ts';
import { ROUTES_ROWS } from './routes-stage.ts';
import { REVIEW_ROWS } from './review-stage.ts';
import { SERVICE_ROWS } from './service-stages.ts';
import { STALL_ROWS } from './stall-stage.ts';
import { STEADY_ROWS } from './steady-stages.ts';
import { STREAM_ROWS } from './stream-stage.ts';
import { TIMELINE_ROWS } from './timeline-stage.ts';
import { TOKEN_ROWS } from './token-stage.ts';

export interface Row {
  readonly id: string;
  readonly stage: string;
  readonly title: string;
  readonly unit: string;
  readonly digits: number;
}

/** All rows, in the order of the report. */
export const ROWS: readonly Row[] = [
  {
    id: 'newPerSecond',
    stage: 'burst',
    title: 'New alerts',
    unit: '/s',
    digits: 0,
  },
  {
    id: 'newCpu',
    stage: 'ingest',
    title: 'CPU per 100,000 new alerts',
    unit: 's',
    digits: 2,
  },
  {
    id: 'resentPerSecond',
    stage: 'burst',
    title: 'Resent alerts',
    unit: '/s',
    digits: 0,
  },
  {
    id: 'resentCpu',
    stage: 'ingest',
    title: 'CPU per 100,000 resent alerts',
    unit: 's',
    digits: 2,
  },
  { id: 'loadBusy', stage: 'ingest', title: 'Load generator utilization', unit: '%', digits: 0 },
  ...TOKEN_ROWS,
  ...ROUTES_ROWS,
  {
    id: 'durabilityCost',
    stage: 'durability',
    title: 'CPU overhead of persisting new alerts',
    unit: '%',
    digits: 1,
  },
  { id: 'idleRss', stage: 'burst', title: 'RSS when idle', unit: 'MiB', digits: 0 },
  {
    id: 'smallAnonymous',
    stage: 'small',
    title: 'Peak anonymous memory with 1,000 alerts, web UI use and reloads',
    unit: 'MiB',
    digits: 0,
  },
  {
    id: 'burstRss',
    stage: 'burst',
    title: 'RSS after 50,000 new alerts',
    unit: 'MiB',
    digits: 0,
  },
  {
    id: 'inhibitRss',
    stage: 'inhibit-rules',
    title: 'RSS with 200 inhibit rules and 20,000 alerts',
    unit: 'MiB',
    digits: 0,
  },
  {
    id: 'resentRss',
    stage: 'ingest',
    title: 'RSS at 100,000 alerts, resent twice',
    unit: 'MiB',
    digits: 0,
  },
  {
    id: 'fullRss',
    stage: 'memory',
    title: 'RSS at 50,000 alerts',
    unit: 'MiB',
    digits: 0,
  },
  {
    id: 'largeRss',
    stage: 'memory',
    title: 'RSS at 200,000 alerts',
    unit: 'MiB',
    digits: 0,
  },
  {
    id: 'bytesPerAlert',
    stage: 'memory',
    title: 'Memory per alert (growth from idle)',
    unit: 'B',
    digits: 0,
  },
  {
    id: 'getAlerts',
    stage: 'list',
    title: 'GET /alerts at 20,000 alerts',
    unit: 'ms',
    digits: 0,
  },
  { id: 'getAlertsMib', stage: 'list', title: 'Response size', unit: 'MiB', digits: 1 },
  {
    id: 'getFiltered',
    stage: 'reads',
    title: 'GET /alerts, filter matching ten alerts',
    unit: 'ms',
    digits: 1,
  },
  {
    id: 'getGroups',
    stage: 'reads',
    title: 'GET /alerts/groups at 20,000 alerts',
    unit: 'ms',
    digits: 0,
  },
  { id: 'getGroupsMib', stage: 'reads', title: 'Response size', unit: 'MiB', digits: 1 },
  {
    id: 'healthyWait',
    stage: 'readers',
    title: 'Max latency of /-/healthy, ten readers of 60,000 alerts',
    unit: 'ms',
    digits: 0,
  },
  {
    id: 'postWait',
    stage: 'readers',
    title: 'Max latency of a POST of 64 alerts, same readers',
    unit: 'ms',
    digits: 0,
  },
  {
    id: 'scrapeCpu',
    stage: 'scrape',
    title: 'CPU per /metrics scrape at 100,000 alerts',
    unit: 'ms',
    digits: 0,
  },
  ...RELOAD_ROWS,
  ...STALL_ROWS,
  ...TIMELINE_ROWS,
  ...REVIEW_ROWS,
  {
    id: 'silencesPerSecond',
    stage: 'silence-creation',
    title: 'Silences created (Tocsin: persisted before the response)',
    unit: '/s',
    digits: 0,
  },
  {
    id: 'getUnsilenced',
    stage: 'silences',
    title: 'GET /alerts?silenced=false, 2,000 silences over 20,000 alerts',
    unit: 'ms',
    digits: 0,
  },
  {
    id: 'silenceVisible',
    stage: 'silences',
    title: 'Silence for 20,000 alerts: POST until visible in a GET',
    unit: 'ms',
    digits: 0,
  },
  {
    id: 'getUninhibited',
    stage: 'inhibition',
    title: 'GET /alerts?inhibited=false, 5 rules, 2,000 sources, 20,000 targets',
    unit: 'ms',
    digits: 0,
  },
  {
    id: 'trickle',
    stage: 'trickle',
    title: 'POST to webhook, sequential groups (median)',
    unit: 'ms',
    digits: 2,
  },
  ...STREAM_ROWS,
  ...SERVICE_ROWS,
  ...STEADY_ROWS,
  ...CPU_LIMIT_ROWS,
  {
    id: 'togetherMedian',
    stage: 'together',
    title: '2,000 groups due together: median notification delay',
    unit: 'ms',
    digits: 0,
  },
  {
    id: 'togetherMax',
    stage: 'together',
    title: '2,000 groups due together: max notification delay',
    unit: 'ms',
    digits: 0,
  },
  {
    id: 'storm',
    stage: 'storm',
    title: '20,000 alerts in 1,000 groups: all delivered after group_wait',
    unit: 'ms',
    digits: 0,
  },
  {
    id: 'slackCpu',
    stage: 'slack',
    title: 'CPU per Slack message, 100 alerts, default templates',
    unit: 'ms',
    digits: 2,
  },
  {
    id: 'mailCpu',
    stage: 'mail',
    title: 'CPU per email, 100 alerts, default template of each server',
    unit: 'ms',
    digits: 2,
  },
  { id: 'mailKib', stage: 'mail', title: 'Email size', unit: 'KiB', digits: 0 },
  {
    id: 'startUp',
    stage: 'startup',
    title: 'Startup time until ready',
    unit: 'ms',
    digits: 0,
  },
  {
    id: 'costSmall',
    stage: 'scaling',
    title: 'CPU per new alert at 10,000 alerts',
    unit: 'µs',
    digits: 1,
  },
  {
    id: 'costLarge',
    stage: 'scaling',
    title: 'CPU per new alert at 200,000 alerts',
    unit: 'µs',
    digits: 1,
  },
  {
    id: 'costGrowth',
    stage: 'scaling',
    title: 'CPU per new alert, 200,000 relative to 10,000',
    unit: '×',
    digits: 2,
  },
  ...CONFIG_TEST_ROWS,
];

/** The first table of docs/internals/benchmarks.md. The default selection. */
export const SUMMARY_ROWS: readonly string[] = [
  'newPerSecond',
  'resentPerSecond',
  'getAlerts',
  'silencesPerSecond',
  'service.single.http2.100.median',
  'service.single.http2.100.p99',
  'service.single.http2.100.cpu',
  'service.cluster.http2.100.median',
  'service.cluster.http2.100.p99',
  'service.cluster.http2.100.cpu',
  'service.cluster.http2.100.duplicates',
  'service.single.smtp.100.median',
  'service.single.smtp.100.p99',
  'service.single.smtp.100.connections',
  'startUp',
];
