import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import { databaseZone } from '../../go/zones/zones.ts';
import { parseTexts } from '../../labels/pairs-json.ts';
import type { NotificationSeries, RecordedFiring } from '../history-store.ts';
import type { HistoryGap } from '../markers.ts';
import { matchesRecipient } from '../recipient-filter.ts';
import { Calendar } from './calendar.ts';
import { digestMessages } from './digests.ts';
import { NotifiedFirings } from './notified-firings.ts';
import { splitFingerprints } from './sent-notifications.ts';
import {
  emptyCounts,
  type NotificationCounts,
  type TalliedFiring,
  type Tally,
  type TallyQuery,
} from './tally.ts';

/** These limits keep a tally below the message size of the peer link. */
export const MAX_ROWS = 5000;
const MAX_FIRINGS = 50_000;

interface Row {
  readonly index: number;
  readonly values: string[];
  readonly counts: NotificationCounts;
}

/** Counts the notifications of one store. Add all firings first, because they supply the labels. */
export class TallyBuilder {
  readonly #query: TallyQuery;
  readonly #calendar: Calendar;
  readonly #firstDay: number;
  readonly #total: NotificationCounts;
  readonly #rows = new Map<string, Row>();
  readonly #rowOfAlert = new Map<string, Row>();
  readonly #firings: TalliedFiring[] = [];
  /** Undefined unless the query selects a receiver or a person. */
  readonly #notified: NotifiedFirings | undefined;
  readonly #people = new Map<string, NotificationCounts>();
  readonly #digestParts: NotificationSeries[] = [];
  #isIncomplete = false;

  constructor(query: TallyQuery) {
    this.#query = query;
    if (query.receiver !== null || query.recipients !== undefined)
      this.#notified = new NotifiedFirings();
    this.#calendar = new Calendar(databaseZone(query.timeZone), query.workingHours);
    this.#firstDay = this.#calendar.dayOf(query.fromMs);
    this.#total = emptyCounts(this.#calendar.dayOf(query.toMs) - this.#firstDay + 1);
  }

  /** Whether further firings would be dropped. */
  get isFull(): boolean {
    return this.#firings.length >= MAX_FIRINGS;
  }

  /** Notes that a limit left part of the history uncounted. */
  markIncomplete(): void {
    this.#isIncomplete = true;
  }

  addFirings(firings: readonly RecordedFiring[]): Steps<void> {
    return forEachInSteps(firings, ({ fingerprint, labels, startsMs, endsMs }) => {
      const row = this.#rowOfAlert.get(fingerprint) ?? this.#rowOfLabels(labels);
      if (row === undefined || this.isFull) {
        this.markIncomplete();
        return;
      }
      this.#rowOfAlert.set(fingerprint, row);
      const firing: TalliedFiring = [fingerprint, row.index, startsMs, endsMs ?? null];
      this.#firings.push(firing);
      this.#notified?.addFiring(firing);
    });
  }

  *addNotifications(all: readonly NotificationSeries[]): Steps<void> {
    const { receiver, recipients } = this.#query;
    for (const series of all) {
      if (receiver !== null && series.receiver !== receiver) continue;
      if (recipients && !matchesRecipient(recipients, series)) continue;
      if (this.#notified !== undefined) yield* this.#notified.addNotifications(series);
      if (series.isTruncated) this.markIncomplete();
      if (series.digest === undefined) this.#count([series], series.timesMs);
      else this.#digestParts.push(series);
      yield;
    }
  }

  *build(gaps: readonly HistoryGap[]): Steps<Tally> {
    for (const parts of digestMessages(this.#digestParts)) {
      const timesMs = parts.slice(0, 1).map(({ atMs }) => atMs);
      this.#count(
        parts.map(({ series }) => series),
        timesMs,
      );
      yield;
    }
    const limit = { reason: 'limit', toMs: this.#query.toMs } as const;
    return {
      rows: Array.from(this.#rows.values(), ({ values, counts }) => ({ values, counts })),
      total: this.#total,
      people: Array.from(this.#people, ([person, counts]) => ({ person, counts })),
      firings: this.#notified?.firings ?? this.#firings,
      gaps: this.#isIncomplete ? [...gaps, limit] : [...gaps],
    };
  }

  #rowOfLabels(text: string): Row | undefined {
    const labels = parseTexts(text);
    const values = this.#query.countBy.map((name) =>
      Object.hasOwn(labels, name) ? (labels[name] ?? '') : '',
    );
    const key = JSON.stringify(values);
    const index = this.#rows.size;
    if (!this.#rows.has(key) && index < MAX_ROWS)
      this.#rows.set(key, { index, values, counts: emptyCounts(this.#total.daily.length) });
    return this.#rows.get(key);
  }

  #countsOfPerson(person: string): NotificationCounts {
    const counts = this.#people.get(person) ?? emptyCounts(this.#total.daily.length);
    this.#people.set(person, counts);
    return counts;
  }

  /** Counts one message per time: once in the total, once for its person, and once in each row that has an alert in it. */
  #count(parts: readonly NotificationSeries[], timesMs: readonly number[]): void {
    const isEscalated = new Map<NotificationCounts, boolean>();
    for (const { alerts, isEscalation } of parts)
      for (const fingerprint of splitFingerprints(alerts)) {
        const row = this.#rowOfAlert.get(fingerprint);
        if (row === undefined) continue;
        for (const counts of [row.counts, this.#total])
          if (isEscalated.get(counts) !== true) isEscalated.set(counts, isEscalation);
      }
    const [person, isAnyEscalated] = [parts[0]?.person, isEscalated.get(this.#total)];
    if (person !== undefined && isAnyEscalated !== undefined)
      isEscalated.set(this.#countsOfPerson(person), isAnyEscalated);
    if (parts.some(({ isConfirmed }) => !isConfirmed)) {
      for (const counts of isEscalated.keys()) counts.unconfirmed += timesMs.length;
      return;
    }
    const days = timesMs.map((atMs) => this.#calendar.dayOf(atMs) - this.#firstDay);
    const offHours = timesMs.filter((atMs) => !this.#calendar.isWorkingTime(atMs)).length;
    for (const [counts, isEscalation] of isEscalated) {
      counts.notifications += timesMs.length;
      counts.offHours += offHours;
      if (isEscalation) counts.escalations += timesMs.length;
      for (const day of days) counts.daily[day] = (counts.daily[day] ?? 0) + 1;
    }
  }
}
