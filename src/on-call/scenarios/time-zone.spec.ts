import { expect, it } from '@jest/globals';
import { Engine } from '../../app/testing/engine.ts';
import { realTemplating } from '../../receivers/testing/templating.ts';

const main = `
route:
  receiver: ops
  group_wait: 0s
  routes: [{ receiver: ops, continue: true }, { receiver: archive }]
receivers:
  - { name: ops, slack_configs: [{ api_url: http://slack }] }
  - { name: archive, email_configs: [{ to: all@example.org, from: t@example.org, smarthost: 'mail:25' }] }`;
const extensions = `
people: [{ name: alice }]
contact_methods:
  - { name: email, email_configs: [{ to: '\${person.name}@example.org', from: t@example.org, smarthost: 'mail:25' }] }
schedules: [{ name: ops, location: Europe/Berlin, rotations: [{ start: '2026-03-16T09:00', members: [alice] }] }]
receivers: [{ name: ops, escalation: { schedule: ops, steps: [{ by: email }] } }]`;

it("emails the person on call in the schedule's time zone, and other receivers in UTC", async () => {
  const engine = await Engine.start({ main, extensions }, '2026-03-23T07:48:00Z');
  engine.fire('A');
  await engine.until('07:49:00');
  const templating = realTemplating();
  const times = engine.notifications.map((notification) => {
    const html = templating.render(notification, (texts) =>
      texts.htmlMessage('{{ template "email.default.html" . }}'),
    );
    return `${notification.person ?? notification.receiver}: ${/Since (.*?) &/.exec(html)?.[1]}`;
  });
  expect(times.sort()).toEqual([
    'alice: Monday 23 March 08:48 CET',
    'archive: Monday 23 March 07:48 UTC',
  ]);
});
