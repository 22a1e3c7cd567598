import { readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import { Engine } from '../../src/app/testing/engine.ts';

/** A file of the example in the manual. */
function example(name: string): string {
  const page = readFileSync(new URL('../../docs/reference/escalation.md', import.meta.url), 'utf8');
  const [, text] = new RegExp(`\`\`\`yaml\\n# ${name}\\n(.*?)\`\`\``, 's').exec(page) ?? [];
  if (text === undefined) throw new Error(`docs/reference/escalation.md has no ${name}`);
  return text;
}

/** Added to the manual's example: a service with its own route that keeps an incident open. */
const INCIDENTS = `
  routes:
    - { receiver: incidents, continue: true, matchers: ['severity="critical"'] }
    - { receiver: db-chat }
receivers:
  - { name: incidents, pagerduty_configs: [{ routing_key: k }] }`;

it('a night on call follows the expected timeline to the second', async () => {
  const files = {
    main: example('alertmanager.yml').replace('\nreceivers:', INCIDENTS),
    extensions: `${example('extensions.yml')}  - { name: incidents, mute_action: send_resolved_when_muted }\n`,
  };
  const night = await Engine.start(files, '2026-03-02T02:00:00Z');
  const critical = { team: 'db', severity: 'critical' };
  night.fire('A', critical);
  await night.until('02:17:00');
  await night.acknowledge('A');
  // The group of the chat flushes at 02:35:30 and 02:40:30.
  await night.until('02:38:00');
  night.fire('B', critical);
  await night.until('03:00:00');
  await night.acknowledge('B');
  await night.until('07:00:00');
  await night.silence('team', 'db', 3_600_000);
  await night.until('07:20:00');
  night.resolve('A B', critical);
  await night.until('12:00:00');
  expect(night.notified).toEqual([
    '02:00:30 incidents A',
    '02:00:30 db-chat A',
    '02:15:30 db-oncall A',
    '02:40:30 incidents A B',
    '02:40:30 db-chat A B',
    '02:55:30 db-oncall A B',
    '07:20:30 incidents -A -B',
    '07:20:30 db-chat -A -B',
    '07:20:30 db-oncall -A -B',
  ]);
});
