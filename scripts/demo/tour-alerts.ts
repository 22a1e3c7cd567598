import type { PostedAlert } from '../../test/web/world.ts';
import type { Message } from '../inbox/message.ts';

function shopAlert(
  alertname: string,
  node: string,
  summary: string,
  severity = 'warning',
): PostedAlert {
  return { labels: { alertname, team: 'shop', severity, node }, annotations: { summary } };
}

function diskFull(node: string): PostedAlert {
  return shopAlert('DiskFull', node, `The disk of ${node} is 95% full`);
}

export const THREE_DISKS = ['db-1', 'db-2', 'db-3'].map(diskFull);
export const FOURTH_DISK = diskFull('db-4');
export const NODE_FAILURE = [
  shopAlert('NodeDown', 'web-1', 'web-1 is unreachable', 'critical'),
  shopAlert('HighLatency', 'web-1', 'Requests take more than 2 seconds'),
  shopAlert('HealthCheckFailed', 'web-1', 'The health check times out'),
];
export const BACKUP_FAILED = shopAlert('BackupFailed', 'backup-1', 'The nightly backup failed');

/** Fires at startup. It has no `team`, so it goes to the default receiver and no step counts it. */
export const WELCOME: PostedAlert = {
  labels: { alertname: 'DemoStarted', severity: 'info' },
  annotations: {
    summary: 'Welcome to Tocsin',
    description: 'The demo sent this alert to all three replicas. Follow the tour to send more.',
  },
};

/** Whether a message went to one of the shop's receivers in config/demo.yml. */
export function isTourMessage({ to }: Message): boolean {
  return /^\/?shop-/.test(to);
}
