import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { WebhookSink } from '../support/webhook-sink.ts';
import { type PostedAlert, World } from './world.ts';

const config = (sink: WebhookSink): string => `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 0s
  group_interval: 1s
  routes: [{ receiver: payments, matchers: [severity=critical], continue: true }, { receiver: chat }]
receivers:
  - { name: chat, webhook_configs: [{ url: '${sink.url()}' }] }
  - { name: payments, webhook_configs: [{ url: '${sink.url()}' }] }
`;
const extensionsOf = (phones: WebhookSink): string => `
people: [{ name: erin, phone: e }, { name: 张伟, phone: z }]
contact_methods:
  - { name: sms, webhook_configs: [{ url: '${phones.url('/sms/')}\${person.phone}' }] }
  - { name: call, webhook_configs: [{ url: '${phones.url('/call/')}\${person.phone}' }] }
receivers:
  - name: payments
    escalation:
      steps: [{ by: sms, to: erin }, { after: 1s, by: call, to: erin }, { after: 1h, by: call, to: 张伟 }]
`;

/** Critical alerts text erin, call her after a second, and call the backup after an hour. */
export async function startIncidentWorld(directory: string, phones: WebhookSink): Promise<World> {
  const extensions = join(directory, 'extensions.yml');
  await writeFile(extensions, extensionsOf(phones));
  return World.start({ config, flags: [`--config.extensions=${extensions}`] });
}

/** An alert about a volume, with the labels of kube-prometheus-stack. */
export function volumeAlert(alertname: string, severity = 'critical'): PostedAlert {
  return {
    labels: {
      alertname,
      cluster: 'prod-eu',
      endpoint: 'https-metrics',
      instance: '10.0.3.12:10250',
      job: 'kubelet',
      metrics_path: '/metrics',
      namespace: 'payments',
      node: 'ip-10-0-3-12',
      persistentvolumeclaim: 'data-ledger-db-0',
      prometheus: 'monitoring/kube-prometheus-stack-prometheus',
      service: 'kube-prometheus-stack-kubelet',
      severity,
      team: 'payments',
    },
    annotations: {
      summary: 'PersistentVolume is filling up.',
      description:
        'The PersistentVolume claimed by data-ledger-db-0 in Namespace payments is only 2.1% free.',
      runbook_url: 'https://runbooks.example/volume',
    },
  };
}
