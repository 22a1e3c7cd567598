import type { Files } from './engine.ts';

/** Teams `t0`, `t1`, … whose alerts have the label `team`. Each pages its own eight people in four steps; `p0-0` is on call. */
export function companyFiles(teamCount: number): Files {
  const teams = Array.from({ length: teamCount }, (_, team) => ({
    name: `t${team}`,
    members: Array.from({ length: 8 }, (_, member) => `p${team}-${member}`),
  }));
  const list = (items: readonly object[]): string =>
    items.map((item) => `\n  - ${JSON.stringify(item)}`).join('');
  const steps = [
    { by: 'push' },
    { after: '5m', by: 'call' },
    { after: '5m', by: 'push', to: 'backup' },
    { after: '5m', by: 'call', to: 'backup' },
  ];
  const rotation = { start: '2020-01-06T09:00', every: '1w' };
  return {
    main: `
route:
  receiver: t0
  group_by: [team]
  routes:${list(teams.map(({ name }) => ({ receiver: name, matchers: [`team="${name}"`] })))}
receivers:${list(teams.map(({ name }) => ({ name, webhook_configs: [{ url: `http://chat.invalid/${name}` }] })))}`,
    extensions: `
people:${list(teams.flatMap(({ members }) => members.map((name) => ({ name }))))}
contact_methods:
  - { name: push, webhook_configs: [{ url: 'http://push.invalid/\${person.name}' }] }
  - { name: call, http_configs: [{ url: 'http://call.invalid/\${person.name}', json: { text: '{{ .Text }}' } }] }
schedules:${list(teams.map(({ name, members }) => ({ name, location: 'UTC', rotations: [{ ...rotation, members }] })))}
receivers:${list(teams.map(({ name }) => ({ name, escalation: { schedule: name, steps } })))}`,
  };
}

/** In the first shift of `companyFiles`. */
export const FIRST_SHIFT = '2020-01-07T02:00:00Z';
