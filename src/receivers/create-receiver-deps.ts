import { hostname } from 'node:os';
import type { TimeSlices } from '../base/time-slices.ts';
import { readYaml } from '../go/yaml/document.ts';
import { tokensOf } from '../go/http-client/create-http-sender.ts';
import type { HttpClients } from '../go/http-client/http-clients.ts';
import type { ReceiverDeps } from './deps.ts';
import { Deliveries } from './kinds/email/deliveries.ts';
import { Logins } from './kinds/email/logins.ts';
import { type SmtpSenderDeps, PooledSmtpSender } from './kinds/email/pooled-smtp-sender.ts';
import { SmtpPools } from './kinds/email/smtp-pool.ts';

/** The connections and caches that all integrations share, across reloads. */
export function createReceiverDeps(
  http: HttpClients,
  slices: TimeSlices,
  externalUrl: string,
): Omit<ReceiverDeps, 'templating' | 'requests' | 'calls'> {
  const { clock, random, readText, environment } = http.deps;
  const smtp: SmtpSenderDeps = {
    ...http.deps,
    logins: new Logins(clock),
    pools: new SmtpPools(clock),
    tokensOf: (config) => tokensOf(config, http.deps),
  };
  return {
    clock,
    slices,
    readText,
    createHttpSender: (config) => http.create(config),
    externalUrl,
    readYaml,
    environment,
    mail: {
      createSender: (config) => new PooledSmtpSender(config, smtp),
      hostname: hostname() || 'localhost.localdomain',
      random,
      deliveries: new Deliveries(clock),
    },
  };
}
