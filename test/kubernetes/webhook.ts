import type { Namespace } from './namespace.ts';

export const WEBHOOK_URL = 'http://webhook:8080/';

/** Logs each notification as a line of JSON. */
const PROGRAM = `require('node:http').createServer((request, response) => {
  require('node:stream/consumers').json(request).then(
    ({ status, groupLabels }) => {
      console.log(JSON.stringify({ status, alertname: groupLabels.alertname }));
      response.end();
    },
    () => response.destroy(),
  );
}).listen(8080);`;

export interface Notification {
  readonly status: 'firing' | 'resolved';
  readonly alertname: string;
}

/** Starts the receiver. It runs on the Node.js in Tocsin's image, so that the suite needs no third image. */
export async function startWebhook(namespace: Namespace, tocsinImage: string): Promise<void> {
  const labels = { app: 'webhook' };
  const metadata = { name: 'webhook', labels };
  const container = {
    name: 'webhook',
    image: tocsinImage,
    command: ['sh', '-c', 'cd /opt/tocsin/lib/* && LD_LIBRARY_PATH=. exec ./node -e "$0"', PROGRAM],
    readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 5 },
  };
  await namespace.apply([
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata,
      spec: { containers: [container], terminationGracePeriodSeconds: 0 },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: labels, ports: [{ port: 8080 }] },
    },
  ]);
  await namespace.kubectl('wait', '--for=condition=Ready', 'pod/webhook', '--timeout=55s');
}

export async function notifications(namespace: Namespace): Promise<readonly Notification[]> {
  const lines = (await namespace.request('pods/webhook/log')).match(/.+/g) ?? [];
  return lines.map((line) => JSON.parse(line) as Notification);
}
