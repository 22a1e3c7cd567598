import { isResolvedAt } from '../../../src/alerts/alert.ts';
import { AlertStore } from '../../../src/alerts/alert-store.ts';
import type { Application } from '../../../src/app/lifecycle.ts';
import { Clock } from '../../../src/base/clock.ts';
import { ClusterConnection } from '../../../src/cluster/cluster-connection.ts';
import type { PeerLink } from '../../../src/cluster/link/peer-link.ts';
import { Acknowledgements } from '../../../src/on-call/acknowledgements/acknowledgements.ts';
import { Silences } from '../../../src/muting/silences/silences.ts';
import { Destinations } from '../../../src/notify/delivery/destinations.ts';
import type { AlertMuter } from '../../../src/notify/flush.ts';
import { NotificationLeaseLog } from '../../../src/notify/log/lease-log.ts';
import { NotificationLog } from '../../../src/notify/log/notification-log.ts';
import type { IntegrationLogs } from '../../../src/notify/dependencies.ts';
import type { FlushedAlert, Integration } from '../../../src/notify/notifier.ts';
import { IntegrationBuilder } from '../../../src/receivers/integration-builder.ts';
import { type Overrides, NO_OVERRIDES } from '../mutations.ts';
import { intercept } from './intercept.ts';

/** Applies a mutation to the providers of an application before it starts. */
export function applyOverrides(app: Application, overrides: Overrides): void {
  if (overrides === NO_OVERRIDES) return;
  overrideLog(app, overrides);
  overrideSilences(app, overrides);
  intercept(app.get(Acknowledgements), ['of'], (acknowledgements) =>
    overrides.appliesAcknowledgements
      ? overrides.acknowledgements(acknowledgements)
      : { of: () => undefined },
  );
  const { peers, cluster } = app.get(ClusterConnection);
  if (!overrides.gossipsEntries)
    cluster?.leases.attach({
      read: () => new Uint8Array(),
      merge: () => undefined,
      lapsed: () => undefined,
    });
  if (!overrides.mergesReleasedEntries && cluster !== undefined)
    ignoreReleasedEntries(cluster.link, app.get(NotificationLeaseLog));
  if (peers !== undefined) Object.assign(peers, overrides.peers(app.get(Clock)));
  if (!overrides.appliesMuteAction) changeIntegrations(app, () => ({ muteAction: 'ignore' }));
  if (!overrides.sendsEndedFirings) dropEndedFirings(app);
  if (!overrides.logsUnsentResolutions) keepEntriesOpen(app);
  if (overrides.backoffMs !== undefined) replaceBackoff(app.get(Destinations), overrides.backoffMs);
  const { silences, acknowledgements } = overrides.replicationDelayMs;
  if (silences !== undefined) delayMerges(app.get(Silences), app.get(Clock), silences);
  if (acknowledgements !== undefined)
    delayMerges(app.get(Acknowledgements), app.get(Clock), acknowledgements);
}

function delayMerges(
  records: { merge: (record: never, nowMs: number) => boolean },
  clock: Clock,
  delayMs: number,
): void {
  intercept(records, ['merge'], ({ merge }) => ({
    merge: (record) => {
      clock.after(delayMs, () => merge(record, clock.now()));
      return false;
    },
  }));
}

function replaceBackoff(destinations: Destinations, backoffMs: number): void {
  intercept(destinations, ['enter'], ({ enter }) => ({
    enter: (...args) => {
      const ticket = enter(...args);
      intercept(ticket, ['wait'], ({ wait }) => ({
        wait: (delayMs) => wait(delayMs > 0 ? backoffMs : 0),
      }));
      return ticket;
    },
  }));
}

function dropEndedFirings(app: Application): void {
  const hasEnded = ({ alert, status }: FlushedAlert): boolean =>
    status === 'firing' &&
    isResolvedAt(app.get(AlertStore).get(alert.labels) ?? alert, app.get(Clock).now());
  changeIntegrations(app, ({ notifier }) => ({
    notifier: {
      ...notifier,
      notify: (notification, signal) =>
        notification.alerts.every(hasEnded)
          ? Promise.resolve({ kind: 'sent' })
          : notifier.notify(notification, signal),
    },
  }));
}

/** Applies to the team's second integration, which `omitsResolved` configures. */
function keepEntriesOpen(app: Application): void {
  const { cluster } = app.get(ClusterConnection);
  intercept<IntegrationLogs, 'of'>(app.get(NotificationLog), ['of'], ({ of }) => ({
    of: (receiver) => {
      const log = of(receiver);
      if (receiver.index === 1)
        intercept(log, ['record'], ({ record }) => ({
          record: (groupKey, entry, nowMs) =>
            entry.firing.length === 0 && cluster?.peerFailedSinceMs !== Infinity
              ? Promise.resolve()
              : record(groupKey, entry, nowMs),
        }));
      return log;
    },
  }));
}

/** A message is handled during `receive`. The entry in a response is merged later, and still takes effect. */
function ignoreReleasedEntries(link: PeerLink, log: NotificationLeaseLog): void {
  let isReceiving = false;
  intercept(link, ['receive'], ({ receive }) => ({
    receive: (batch) => {
      isReceiving = true;
      const receipt = receive(batch);
      isReceiving = false;
      return receipt;
    },
  }));
  intercept(log, ['merge'], ({ merge }) => ({
    merge: (entry) => {
      if (!isReceiving) merge(entry);
    },
  }));
}

function overrideLog(app: Application, overrides: Overrides): void {
  const log = app.get(NotificationLog);
  // Merging and restoring go through `of` too, and must reach the real entries.
  const of = log.of.bind(log);
  const wrapped = overrides.log({ of }, app.get(Clock));
  const merger = {
    merge: (record, nowNs) => of(record.receiver).merge(record, nowNs),
    restore: (records, nowMs) => {
      for (const record of records) of(record.receiver).restore(record, nowMs);
    },
  } satisfies Pick<NotificationLog, 'merge' | 'restore'>;
  (log as IntegrationLogs).of = (receiver) => {
    if (!overrides.writesAhead) of(receiver).writeAhead = () => undefined;
    return wrapped.of(receiver);
  };
  log.restore = merger.restore;
  log.merge = (record, nowNs) => overrides.mergeEntry(merger, record, nowNs);
  if (!overrides.gossipsEntries) Object.assign(log, { publish: () => undefined });
}

function overrideSilences(app: Application, overrides: Overrides): void {
  const silences = app.get(Silences);
  intercept(silences, ['merge', 'get'], (original) => ({
    get: original.get,
    merge: (record, nowMs) => overrides.mergeSilence(original, record, nowMs),
  }));
  intercept<AlertMuter, 'decide'>(silences, ['decide'], (original) =>
    overrides.silences(overrides.mutesAcknowledged ? mutingAcknowledged(app, original) : original),
  );
}

/** Treats acknowledgements as silences. */
function mutingAcknowledged(app: Application, silences: AlertMuter): AlertMuter {
  return {
    decide: (labels, nowMs) => {
      const alert = app.get(AlertStore).get(labels);
      const by = alert && app.get(Acknowledgements).of(alert, nowMs);
      return by === undefined
        ? silences.decide(labels, nowMs)
        : { kind: 'muted', by: 'silence', ids: [by.id] };
    },
  };
}

function changeIntegrations(
  app: Application,
  change: (integration: Integration) => Partial<Integration>,
): void {
  intercept(app.get(IntegrationBuilder), ['build'], ({ build }) => ({
    *build(...args) {
      return new Map(
        Array.from(yield* build(...args), ([name, integrations]) => [
          name,
          integrations.map((each) => ({ ...each, ...change(each) })),
        ]),
      );
    },
  }));
}
