import { tooLargeError, WORK_LIMITS } from '../limits.ts';
import type { Firing } from '../recording/recording.ts';
import type { Counts, ReplayRequest } from '../replayer.ts';
import { personView } from '../../../explain/recipient-views.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import type { Inhibitor } from '../../../muting/inhibition/inhibitor.ts';
import { Silences } from '../../../muting/silences/silences.ts';
import type { Flush, FlushReport, MutedRecord } from '../../../notify/flush.ts';
import { parseIntegrationName } from '../../../notify/notifier.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import { ActiveRoutes } from '../../../generation/active-routes.ts';
import type { StepSummary } from '../../../on-call/readers/recipient-reader.ts';
import { Router } from '../../../generation/router.ts';
import type { VirtualServer } from '../../../app/virtual/virtual-server.ts';
import { type Destination, integrationPath } from './destinations.ts';
import {
  alertNameOf,
  type Delivery,
  type Mute,
  NO_COUNTS,
  type Outcome,
  type Playback,
  type Target,
} from './playback.ts';
import type { ReplayConfig } from './replay-config.ts';

interface RouteTarget extends Target {
  readonly step: StepSummary | undefined;
  /** The name of the receiver that defines the integrations of a person, or else the route's own. */
  readonly sourceOf: (person: string | undefined) => string;
  /** By name and index, filled on first use. */
  readonly integrations: Map<string, Target>;
}

/** Attributes the notifications and mutes of a server's flushes to the recorded firings. */
export class FlushObserver {
  readonly playback: Playback;
  readonly #server: VirtualServer;
  readonly #request: ReplayRequest;
  readonly #silences: Silences;
  readonly #targets: ReadonlyMap<string, RouteTarget>;
  /** The latest firing of each alert, by fingerprint. */
  readonly #current = new Map<string, Outcome>();
  readonly #remaining: Record<keyof typeof WORK_LIMITS, number> = { ...WORK_LIMITS };
  #limitError: Error | undefined;

  constructor(server: VirtualServer, config: ReplayConfig, request: ReplayRequest) {
    this.playback = {
      config,
      outcomes: [],
      receivers: new Map(),
      people: new Map(),
    };
    this.#server = server;
    this.#request = request;
    this.#silences = server.app.get(Silences);
    this.#targets = new Map(targetsByRouteId(server, config));
    server.app
      .get(Router)
      .onFlush((flush, report, { inhibitor }) => this.#observe(flush, report, inhibitor));
  }

  /** From now on, flushes of these labels belong to `firing`. */
  begin(firing: Firing, labels: LabelSet): void {
    const outcome = { firing, deliveries: [] };
    this.playback.outcomes.push(outcome);
    this.#current.set(labels.fingerprint, outcome);
  }

  throwIfOverLimit(): void {
    if (this.#limitError !== undefined) throw this.#limitError;
  }

  #observe(flush: Flush, report: FlushReport, inhibitor: Inhibitor | undefined): void {
    this.#spend('group flushes', 1);
    this.#spend('alerts in flushes', flush.alerts.length);
    const route = this.#targets.get(flush.route.id);
    if (route === undefined) return;
    const { nowMs } = flush;

    // A record without labels mutes the whole flush.
    const muted = new Map(report.muted.map((record) => [record.labels, record]));
    const unmuted: Outcome[] = [];
    for (const { alert, status } of flush.alerts) {
      const outcome = this.#current.get(alert.labels.fingerprint);
      if (outcome === undefined || status !== 'firing') continue;
      const record = muted.get(alert.labels) ?? muted.get(undefined);
      if (record === undefined) unmuted.push(outcome);
      else this.#addMute(outcome, route, this.#muteOf(record, inhibitor, nowMs));
    }
    if (unmuted.length === 0) return;

    let byName: ReadonlyMap<string, readonly Outcome[]> | undefined;
    // Nothing fails or waits, so a notification has exactly the unmuted alerts of its flush.
    for (const { integration, index, kind, reason } of report.integrations) {
      const key = `${integration}[${index}]`;
      const target =
        route.integrations.get(key) ??
        integrationTarget(route, integration, index, this.playback.config);
      route.integrations.set(key, target);
      // A previous member only receives resolutions.
      const shift = flush.paging?.shift;
      if (shift !== undefined && shift.member !== target.recipient.person) continue;
      const isContinuation = reason !== 'first notification' && reason !== 'new alerts added';
      for (const outcome of unmuted) {
        const delivery = this.#deliveryOf(outcome, target, flush, isContinuation);
        if (kind !== 'sent') continue;
        addNotification(delivery, nowMs, reason === 'repeat interval elapsed');
        if (nowMs > this.#request.recording.toMs) continue;
        byName ??= Map.groupBy(unmuted, alertNameOf);
        delivery.share += 1 / unmuted.length;
        delivery.shareOfAlertName += 1 / (byName.get(alertNameOf(outcome))?.length ?? 1);
      }
      if (kind === 'sent') this.#count(target, nowMs);
    }
  }

  /** Creates it at the first flush. */
  #deliveryOf(outcome: Outcome, target: Target, flush: Flush, isContinuation: boolean): Delivery {
    const { deliveries } = outcome;
    const { receiver, person, method } = target.recipient;
    let isNewRecipient = true;
    for (const delivery of deliveries) {
      const { recipient, destinations } = delivery.target;
      if (
        recipient.receiver !== receiver ||
        recipient.person !== person ||
        recipient.method !== method
      )
        continue;
      if (destinations[0] === target.destinations[0]) return delivery;
      isNewRecipient = false;
    }
    if (isNewRecipient) this.#spend('pairs of a firing and a receiver', 1);
    const delivery = {
      target,
      flushedAtMs: flush.nowMs,
      isContinuation,
      repeatIntervalMs: flush.route.repeatIntervalMs,
      notifiedAtMs: undefined,
      lastNotifiedAtMs: undefined,
      longestGapMs: 0,
      notifications: 0,
      repeats: 0,
      share: 0,
      shareOfAlertName: 0,
      mute: undefined,
    };
    deliveries.push(delivery);
    return delivery;
  }

  #addMute(outcome: Outcome, target: Target, mute: Mute): void {
    const deliveries = outcome.deliveries.filter((each) => each.target.id === target.id);
    for (const delivery of deliveries) delivery.mute = mute;
    if (deliveries.length > 0) return;
    outcome.mutes ??= new Map();
    if (!outcome.mutes.has(target)) this.#spend('pairs of a firing and a receiver', 1);
    outcome.mutes.set(target, mute);
  }

  #muteOf(
    { by: kind, ids, labels }: MutedRecord,
    inhibitor: Inhibitor | undefined,
    nowMs: number,
  ): Mute {
    if (kind === 'silence')
      return { kind, comment: this.#silences.get(ids[0] ?? '', nowMs)?.record.comment ?? '' };
    if (kind !== 'inhibition') return { kind, names: ids };
    const rule = labels && inhibitor?.ruleFor(labels, nowMs);
    const ruleIndex = this.playback.config.config.inhibitRules.findIndex((each) => each === rule);
    return { kind, ruleIndex, sources: ids.flatMap((id) => this.#current.get(id)?.firing ?? []) };
  }

  #count({ recipient, isEscalation }: Target, atMs: number): void {
    const { recording, isWorkingTime } = this.#request;
    if (atMs > recording.toMs) return;
    const add = (countsByName: Map<string, Counts>, name: string): void => {
      const counts = { ...(countsByName.get(name) ?? NO_COUNTS) };
      counts[isEscalation ? 'escalations' : 'notifications']++;
      if (!isWorkingTime(atMs)) counts[isEscalation ? 'offHoursEscalations' : 'offHours']++;
      countsByName.set(name, counts);
    };
    add(this.playback.receivers, recipient.receiver);
    if (recipient.person !== undefined) add(this.playback.people, recipient.person);
  }

  /** Kills the server when it exceeds a limit, so that little more work is done until the next check. */
  #spend(noun: keyof typeof WORK_LIMITS, amount: number): void {
    this.#remaining[noun] -= amount;
    if (this.#remaining[noun] >= 0 || this.#limitError !== undefined) return;
    this.#limitError = tooLargeError(WORK_LIMITS[noun], noun);
    this.#server.kill();
  }
}

/** The routes of the tree and their escalation routes. */
function* targetsByRouteId(
  { app }: VirtualServer,
  config: ReplayConfig,
): Iterable<[string, RouteTarget]> {
  const { recipients } = app.get(ActiveGroups).current;
  const located = new Map(config.routes.map((each) => [each.route.id, each]));
  for (const { id, source, options, isEscalation } of app.get(ActiveRoutes).current.all) {
    const route = located.get(source?.id ?? id);
    const step = recipients.stepOf(options.receiver);
    const receiver = config.rename(step?.via ?? step?.team ?? options.receiver);
    if (route === undefined) continue;
    const { onCall, step: expanded } = config.receivers.get(options.receiver) ?? {};
    const own = expanded?.integrationsFrom ?? options.receiver;
    const sourceOf = (person: string | undefined): string =>
      config.rename(person !== undefined && onCall ? person + onCall.suffix : own);
    const target = { id, recipient: { receiver }, route, isEscalation, destinations: [] };
    yield [id, { ...target, step, sourceOf, integrations: new Map() }];
  }
}

function integrationTarget(
  { id, recipient, route, isEscalation, step, sourceOf }: RouteTarget,
  name: string,
  index: number,
  config: ReplayConfig,
): Target {
  const integration = parseIntegrationName(name);
  const path = integrationPath(integration.type, index);
  const destinationsOf = (receiver: string): readonly Destination[] =>
    config.destinations.get(receiver) ?? [];
  const borrowed = destinationsOf(sourceOf(integration.person));
  // A first step without a recipient notifies the team's own integrations.
  const all = borrowed.length > 0 ? borrowed : destinationsOf(route.receiver);
  return {
    id,
    recipient: { ...recipient, ...personView(integration, step) },
    route,
    isEscalation,
    destinations: all.filter((each) => each.path === path),
  };
}

function addNotification(delivery: Delivery, atMs: number, isRepeat: boolean): void {
  const gapMs = atMs - (delivery.lastNotifiedAtMs ?? atMs);
  delivery.longestGapMs = Math.max(delivery.longestGapMs, gapMs);
  delivery.notifiedAtMs ??= atMs;
  delivery.lastNotifiedAtMs = atMs;
  delivery.notifications++;
  if (isRepeat) delivery.repeats++;
}
