import type { Clock } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import type { TimeDetail } from '../../base/time-format.ts';
import type { LabelInterner } from '../../labels/interner.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Change, Life, StoredState } from '../../state/change.ts';
import { type Alert, isResolvedAt, ZERO_TIME_MS } from '../alert.ts';
import type { AlertStore } from '../alert-store.ts';
import { alertOf, alertRow } from './alert-rows.ts';

/** How many changes are read at a time: so long the event loop may be held up. */
const PAGE = 500;
/** The place of labels whose alert is not written. */
const NO_PLACE = -1;
/**
 * By what part the time that a sender gives an alert may differ from one resend to the next. After a restart it gets so much
 * less at most: Prometheus resends in a quarter of that time.
 */
const SAME_TIME = 1 / 4;

/** What a journal of alerts is built with. */
export interface AlertJournalOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Whether a group holds an alert with these labels. Asked from `follow` on. */
  readonly isHeld: (labels: LabelSet) => boolean;
}

/** Where a restart puts the alerts. */
export interface RestoreTarget {
  readonly interner: LabelInterner;
  readonly store: AlertStore;
  /** The instant of the start, wall-clock milliseconds. */
  readonly nowMs: number;
}

/** What a restart found. */
export interface RestoredAlerts {
  /** All that are in the store again. */
  readonly count: number;
  /** Those that groups must hold again: they fire, or people were not notified of their end. */
  readonly open: readonly Alert[];
  /** How long the process was away; 0 where the clock was set back meanwhile, so that nobody knows. */
  readonly absenceMs: number;
  /** When the last process was last alive, by the wall clock of then. Undefined: there was none. */
  readonly lastAliveMs: number | undefined;
}

/** What is to be written. */
interface Work {
  /** Whose alert is new, changed, over, or gone. */
  readonly changed: Set<LabelSet>;
  /** Whose alert came again, for the first time since it changed. */
  readonly resent: Set<LabelSet>;
  /** The numbers of those that are gone. */
  readonly gone: number[];
}

const noWork = (): Work => ({ changed: new Set(), resent: new Set(), gone: [] });

/**
 * Knows which alerts of a store are not on disk as they are. What is written is read from the store when it is: an alert that
 * changed twice is written once, and one that is merely resent but once, for it changes nothing.
 */
export class AlertJournal {
  readonly #options: AlertJournalOptions;
  #store: AlertStore | undefined;
  #work = noWork();
  #underWay = noWork();
  /** The alerts that the store has let go of while a group may hold them. */
  readonly #heldBack = new Map<LabelSet, Alert>();
  #nextId = 1;
  /** No alert that was resent ends before. */
  #nextEndMs = Infinity;
  #formerLife: Life | undefined;

  constructor(options: AlertJournalOptions) {
    this.#options = options;
  }

  /** The process before this one, once `restore` has been called. Undefined: there was none. */
  get formerLife(): Life | undefined {
    return this.#formerLife;
  }

  /** Puts the alerts back into the store, without a word to its subscribers. */
  restore(
    { interner, store, nowMs }: RestoreTarget,
    { alerts, lives }: Pick<StoredState, 'alerts' | 'lives'>,
  ): RestoredAlerts {
    this.#store = store;
    const found = new Map<
      LabelSet,
      { id: number; alert: Alert; notified: boolean; resent: boolean }
    >();
    for (const row of alerts) {
      this.#nextId = Math.max(this.#nextId, row.id + 1);
      try {
        const alert = alertOf(row, interner, { lives, nowMs });
        const former = found.get(alert.labels);
        // Of two with the same labels, which only damage can leave, the later one counts.
        if (former !== undefined) this.#work.gone.push(former.id);
        found.set(alert.labels, { id: row.id, alert, ...row.times });
      } catch (error) {
        const fields = { id: row.id, err: messageOf(error) };
        this.#options.logger.error('a stored alert cannot be read and is left out', fields);
      }
    }
    store.restore(
      Array.from(found.values(), ({ alert }) => alert),
      nowMs,
    );
    const open: Alert[] = [];
    for (const { id, alert, notified, resent } of found.values()) {
      const isOpen = !notified || !isResolvedAt(alert, nowMs);
      // The limit of its name, lower than before, can keep one out of the store.
      const isStored = store.get(alert.labels) !== undefined;
      if (isOpen || isStored) alert.labels.journalPlace = placeOf(id, resent);
      else this.#work.gone.push(id);
      if (resent) this.#nextEndMs = Math.min(this.#nextEndMs, alert.endsAtMs);
      if (isOpen && !isStored) this.#heldBack.set(alert.labels, alert);
      if (isOpen) open.push(alert);
    }
    this.#formerLife = lives.at(-1);
    const lastAliveMs = this.#formerLife?.aliveMs;
    const absenceMs = Math.max(0, nowMs - (lastAliveMs ?? nowMs));
    return { count: store.size, open, absenceMs, lastAliveMs };
  }

  /** Begins to follow the store. Call it once groups hold the alerts that `restore` named. */
  follow(store: AlertStore): void {
    this.#store = store;
    store.subscribe('journal', (alerts, replaced) => {
      alerts.forEach((alert, i) => this.#came(alert, replaced[i]));
    });
    store.onCollected((alerts) => {
      for (const alert of alerts) {
        this.#heldBack.set(alert.labels, alert);
        this.#work.changed.add(alert.labels);
      }
    });
  }

  /** Notes that no group holds these any more: people know of their end. */
  released(labels: readonly LabelSet[]): void {
    for (const each of labels) this.#work.changed.add(each);
  }

  /** See `ChangeSource`. */
  get hasNews(): boolean {
    const { changed, resent, gone } = this.#work;
    const hasEnded = this.#options.clock.now() >= this.#nextEndMs;
    return hasEnded || changed.size + resent.size + gone.length > 0;
  }

  /** See `ChangeSource`. */
  take(): Iterable<readonly Change[]> {
    this.#noteEnds();
    this.#underWay = this.#work;
    this.#work = noWork();
    return this.#pages(this.#underWay);
  }

  /** See `ChangeSource`. */
  settled(isWritten: boolean): void {
    const { changed, resent, gone } = this.#underWay;
    this.#underWay = noWork();
    if (isWritten) return;
    for (const labels of changed) this.#work.changed.add(labels);
    for (const labels of resent) this.#work.resent.add(labels);
    this.#work.gone.push(...gone);
  }

  /** See `ChangeSource`. */
  lost(): void {
    for (const { labels } of this.#store?.values() ?? []) this.#work.changed.add(labels);
    for (const labels of this.#heldBack.keys()) this.#work.changed.add(labels);
  }

  #came(alert: Alert, former: Alert | undefined): void {
    const { labels } = alert;
    const place = labels.journalPlace;
    if (place === NO_PLACE || former === undefined || !isResend(alert, former)) {
      if (place !== NO_PLACE) labels.journalPlace = placeOf(idOf(place), false);
      this.#work.changed.add(labels);
    } else if (!isResent(place) && alert.endsAtMs !== former.endsAtMs) {
      labels.journalPlace = placeOf(idOf(place), true);
      this.#nextEndMs = Math.min(this.#nextEndMs, alert.endsAtMs);
      this.#work.resent.add(labels);
    }
  }

  /**
   * Finds the alerts that are over because nobody resent them, which nobody says. On disk they seem to fire on, and with
   * the notification of their end beside that they would fire again after a crash.
   */
  #noteEnds(): void {
    const nowMs = this.#options.clock.now();
    if (nowMs < this.#nextEndMs) return;
    this.#nextEndMs = Infinity;
    for (const { labels, endsAtMs } of this.#store?.values() ?? []) {
      if (!isResent(labels.journalPlace) || endsAtMs === ZERO_TIME_MS) continue;
      if (endsAtMs > nowMs) {
        this.#nextEndMs = Math.min(this.#nextEndMs, endsAtMs);
        continue;
      }
      labels.journalPlace = placeOf(idOf(labels.journalPlace), false);
      this.#work.changed.add(labels);
    }
  }

  *#pages(work: Work): Generator<readonly Change[]> {
    let page: Change[] = work.gone.map((id) => ({ kind: 'alert-gone', id }));
    for (const labels of work.changed) {
      const change = this.#change(labels, work.gone);
      if (change !== undefined) page.push(change);
      if (page.length < PAGE) continue;
      yield page;
      page = [];
    }
    const ids = Array.from(work.resent, (labels) => labels.journalPlace)
      .filter(isResent)
      .map(idOf);
    if (ids.length > 0) page.push({ kind: 'alerts-resent', ids });
    if (page.length > 0) yield page;
  }

  /** What is to be written of an alert now; the number of one that is gone is noted, as nothing else knows it then. */
  #change(labels: LabelSet, gone: number[]): Change | undefined {
    const isHeld = this.#options.isHeld(labels);
    const stored = this.#store?.get(labels);
    if (stored !== undefined || !isHeld) this.#heldBack.delete(labels);
    const alert = stored ?? this.#heldBack.get(labels);
    const place = labels.journalPlace;
    if (alert === undefined) {
      if (place === NO_PLACE) return undefined;
      labels.journalPlace = NO_PLACE;
      gone.push(idOf(place));
      return { kind: 'alert-gone', id: idOf(place) };
    }
    const id = place === NO_PLACE ? this.#nextId++ : idOf(place);
    const isOver = isResolvedAt(alert, this.#options.clock.now());
    const resent = isResent(place) && !isOver;
    labels.journalPlace = placeOf(id, resent);
    return { kind: 'alert', row: alertRow(id, alert, { resent, notified: isOver && !isHeld }) };
  }
}

/** Whether an alert came as it was, but for an end that its sender moves on. */
function isResend(alert: Alert, former: Alert): boolean {
  return (
    former.annotations === alert.annotations &&
    former.generatorUrl === alert.generatorUrl &&
    former.timeout === alert.timeout &&
    former.startsAtMs === alert.startsAtMs &&
    sameDetail(former.startsAtDetail, alert.startsAtDetail) &&
    !isResolvedAt(former, alert.updatedAtMs) &&
    Math.abs(givenMs(alert) - givenMs(former)) <= givenMs(former) * SAME_TIME &&
    !isResolvedAt(alert, alert.updatedAtMs)
  );
}

function sameDetail(a: TimeDetail | undefined, b: TimeDetail | undefined): boolean {
  return a === b || (a?.nanos === b?.nanos && a?.offsetMinutes === b?.offsetMinutes);
}

/** How long an alert fires without being heard of again. */
function givenMs({ endsAtMs, updatedAtMs }: Alert): number {
  return endsAtMs - updatedAtMs;
}

/** The number of an alert, and whether it was resent, as one number beside its labels. */
function placeOf(id: number, wasResent: boolean): number {
  return id * 2 + Number(wasResent);
}

function idOf(place: number): number {
  return Math.floor(place / 2);
}

function isResent(place: number): boolean {
  return place > 0 && place % 2 === 1;
}
