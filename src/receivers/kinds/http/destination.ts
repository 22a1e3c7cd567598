import { hash } from 'node:crypto';
import type { Destination, Integration } from '../../../notify/notifier.ts';
import { accountOf } from '../../http/destination.ts';
import type { HttpReceiverConfig } from './schema.ts';

/**
 * The unrendered request identifies the destination: a rendered URL can differ for each message, and the body can hold
 * the phone number. The interval is part of the key because a queue keeps its rate limit across reloads.
 */
export function destinationOf(config: HttpReceiverConfig): Destination {
  const { url, urlFile, request, minIntervalMs } = config;
  const parts = ['http', url?.reveal(), urlFile, request, accountOf(config.http), minIntervalMs];
  return {
    key: hash('sha256', JSON.stringify(parts)),
    readBy: 'people',
    ...(minIntervalMs > 0 && { rateLimit: { burst: 1, everyMs: minIntervalMs } }),
  };
}

export function minIntervalOf(config: HttpReceiverConfig): Integration['minInterval'] {
  const { minIntervalMs: everyMs } = config;
  return everyMs > 0 ? { destinationKey: destinationOf(config).key, everyMs } : undefined;
}
