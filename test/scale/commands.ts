// Every command of the command table. One that needs no arguments is covered without being listed.
import { COMMANDS } from '../../src/cli/command-table.ts';
import { silenceOf } from './company.ts';
import { grafanaMessage, type Preparation, type Samples } from './samples.ts';

const FILES = ['--config.file=alertmanager.yml', '--config.extensions=extensions.yml'];
const BY = '--by=ada';
const TEST_FILE = {
  config: 'alertmanager.yml',
  extensions: 'extensions.yml',
  tests: [{ name: 'routing', alerts: { a: { labels: { team: 't1' }, receivers: ['t1-chat'] } } }],
};

type Args = readonly string[];

const ARGUMENTS: Readonly<Record<string, (samples: Samples) => Args | Promise<Args>>> = {
  'check-config': () => ['alertmanager.yml', '--config.extensions=extensions.yml'],
  test: async ({ at }) => [await at.write('test.yml', TEST_FILE)],
  'replay record': ({ at }) => ['--from=1d', `--alertmanager.url=${at.url}`],
  'replay compare': () => [
    'week.jsonl',
    '--new=alertmanager.yml',
    '--new.extensions=extensions.yml',
  ],
  explain: async (samples) => [`--fingerprint=${await samples.fingerprint()}`],
  'config routes test': () => ['team=t1'],
  'alert add': () => ['DiskFull', 'team=t40'],
  'silence add': () => ['team=t41', '--author=ada', '--comment=Migration'],
  'silence expire': async (samples) => [await samples.silenceId()],
  'silence update': async (samples) => ['--duration=4h', await samples.silenceId()],
  'silence import': async ({ at }) => [await at.write('silences.json', [silenceOf('imported')])],
  ack: (samples) => [...samples.incident(), BY],
  escalate: (samples) => [...samples.incident(), BY],
  page: () => ['t5', 'Checkout is down', BY],
  'on-call override': () => ['t6', 'p6-3', '--for=30d', BY],
  'on-call swap': () => ['t7', 'p7-1', 'p7-2', BY],
  'on-call absence': () => ['p8-1', '--for=30d', BY],
  'on-call cancel': async (samples) => ['t1', await samples.overrideId()],
  'on-call join': () => ['t9', 'p10-1', ...FILES],
  'on-call leave': () => ['t9', 'p9-1', ...FILES],
  'receivers test': () => ['t1-chat'],
  'sources test': async ({ at }) => ['grafana', await at.write('body', grafanaMessage()), ...FILES],
  'template render': async ({ at }) => [
    `--template.glob=${await at.write('empty.tmpl', '')}`,
    '--template.text={{ template "slack.default.title" . }}',
  ],
  import: async ({ at }) => {
    await at.run(['export', '--storage.path=data', '--output=for-import']);
    return ['for-import', '--storage.path=imported'];
  },
  export: () => ['--storage.path=data', '--output=exported'],
  'state copy': () => ['--from=data', '--to=backup'],
  completion: () => ['bash'],
};

export function commandOperations(): [name: string, Preparation][] {
  return Object.keys(COMMANDS).map((name) => [
    `tocsin ${name}`,
    async (samples) => {
      const args = [...name.split(' '), ...((await ARGUMENTS[name]?.(samples)) ?? [])];
      return () => samples.at.run(args);
    },
  ]);
}
