import type { Configuration } from './accelerated-server.ts';
import { type Pager, PROBE } from './pager.ts';
import { configuration, SOURCE } from './workload.ts';

/** The usual configuration with a source. The probe and one group escalate from a webhook to an email, and another group gets emails. */
export function onCallConfiguration({ url, smtpPort }: Pager, reloads = 0): Configuration {
  const { main, extensions } = configuration(url, reloads);
  const hook = { webhook_configs: [{ url }] };
  const routes = [
    { matchers: [`alertname="${PROBE}"`], receiver: 'on-call' },
    { matchers: ['namespace="team-1"', 'alertname="KubePodCrashLooping"'], receiver: 'on-call' },
    { matchers: ['namespace="team-2"', 'alertname="KubePodCrashLooping"'], receiver: 'email' },
    ...(main.route.routes ?? []),
  ];
  const rotations = [{ start: '2020-01-06T09:00', every: '1d', members: ['alice', 'bob'] }];
  const steps = [{ by: 'push' }, { after: '15m', by: 'email', to: 'backup' }];
  return {
    main: {
      global: {
        smtp_smarthost: `127.0.0.1:${smtpPort}`,
        smtp_from: 'tocsin@example.org',
        smtp_require_tls: false,
      },
      route: { ...main.route, routes },
      receivers: [
        { name: 'team', ...hook },
        { name: 'on-call', ...hook },
        { name: 'email', ...hook, email_configs: [{ to: 'team@example.org' }] },
      ],
    },
    extensions: {
      ...extensions,
      sources: [{ name: SOURCE, kind: 'grafana' }],
      people: [{ name: 'alice' }, { name: 'bob' }],
      contact_methods: [
        { name: 'push', ...hook },
        { name: 'email', email_configs: [{ to: '${person.name}@example.org' }] },
      ],
      schedules: [{ name: 'ops', location: 'UTC', rotations }],
      receivers: [{ name: 'on-call', escalation: { schedule: 'ops', steps } }],
    },
  };
}
