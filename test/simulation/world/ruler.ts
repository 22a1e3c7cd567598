import { EPOCH_MS } from '../engine/machine-clock.ts';
import type { Schedule } from '../engine/schedule.ts';
import { containing, type Interval } from '../intervals.ts';
import { type AlertSpec, labelsOf, RESENDS_PER_LIFETIME, type Sender } from '../plan/plan.ts';
import { MINUTE } from '../plan/time.ts';

export const DEFAULT_EVALUATION_MS = 5000;
/** How long a resolved alert is resent: `resolvedRetention` in both programs. */
const RESOLVED_RETENTION_MS = 15 * MINUTE;
/** `--rules.alert.for-grace-period`. Prometheus restores no shorter `for` after a restart. */
const FOR_GRACE_PERIOD_MS = 10 * MINUTE;

const GENERATOR_URLS = {
  prometheus: 'http://prometheus.example.org:9090/graph?g0.expr=up+%3D%3D+0&g0.tab=1',
  vmalert: 'http://vmalert.example.org:8880/vmalert/alert?group_id=1&alert_id=2',
} as const;

export interface PostedAlert {
  readonly id: string;
  readonly firing: boolean;
  readonly json: {
    readonly labels: Readonly<Record<string, string>>;
    readonly annotations?: { readonly value: string };
    readonly startsAt: string;
    readonly endsAt: string;
    readonly generatorURL?: string;
  };
  /** `json.startsAt` and `json.endsAt` in virtual time. */
  readonly startsAtMs: number;
  readonly endsAtMs: number;
}

interface Rule {
  readonly spec: AlertSpec;
  state: 'inactive' | 'pending' | 'firing' | 'resolved';
  /** When the `for` of a pending alert has elapsed. */
  dueMs: number;
  /** Undefined until the alert first fires in this process. */
  firedAtMs: number | undefined;
  resolvedAtMs: number;
  lastSentMs: number;
  /** Whether the first evaluation after a restart may restore the elapsed `for`. */
  isRestorable: boolean;
}

/**
 * Turns problems into posts, as `AlertingRule.Eval` and `sendAlerts` do in Prometheus and vmalert. An alert fires once its
 * problem has lasted for the rule's `for`, and is posted when it changes and after every resend delay.
 */
export class Ruler {
  readonly evaluationMs: number;
  readonly #schedule: Schedule;
  readonly #sender: Sender;
  readonly #post: (alerts: readonly PostedAlert[]) => void;
  #rules: Rule[];
  #startMs = -Infinity;

  constructor(sender: Sender, schedule: Schedule, post: (alerts: readonly PostedAlert[]) => void) {
    this.evaluationMs = sender.evaluationMs ?? DEFAULT_EVALUATION_MS;
    this.#sender = sender;
    this.#schedule = schedule;
    this.#post = post;
    this.#rules = sender.alerts.map((spec) => inactiveRule(spec, false));
  }

  /** `phaseMs` delays the first evaluation. */
  start(phaseMs: number): void {
    this.#schedule.after(phaseMs, () => {
      this.#evaluate();
      this.start(this.evaluationMs);
    });
  }

  /**
   * Forgets all alerts, so one that ends before it fires again is never posted as resolved. Only Prometheus restores a long
   * `for`: vmalert would need `-remoteRead.url`.
   */
  restart([, startMs]: Interval): void {
    const isPrometheus = this.#sender.program === 'prometheus';
    this.#startMs = Math.max(this.#startMs, startMs);
    this.#rules = this.#rules.map(({ spec, state }) =>
      inactiveRule(
        spec,
        isPrometheus && state === 'firing' && (spec.forMs ?? 0) >= FOR_GRACE_PERIOD_MS,
      ),
    );
  }

  #evaluate(): void {
    const nowMs = Math.floor(this.#schedule.nowMs);
    if (nowMs < this.#startMs) return;
    const due = this.#rules.filter((rule) => {
      const before = rule.state;
      this.#advance(rule, nowMs);
      if (rule.state !== 'firing' && rule.state !== 'resolved') return false;
      return rule.state !== before || nowMs - rule.lastSentMs >= this.#sender.resendMs;
    });
    for (const rule of due) rule.lastSentMs = nowMs;
    if (due.length > 0) this.#post(due.map((rule) => this.#posted(rule, nowMs)));
  }

  #advance(rule: Rule, nowMs: number): void {
    const { spec, state, isRestorable } = rule;
    const [sinceMs] = containing(spec.firing, nowMs) ?? [];
    rule.isRestorable = false;
    if (sinceMs === undefined) {
      if (state === 'firing') Object.assign(rule, { state: 'resolved', resolvedAtMs: nowMs });
      else if (state === 'pending' || nowMs - rule.resolvedAtMs > RESOLVED_RETENTION_MS)
        rule.state = 'inactive';
      return;
    }
    if (state === 'inactive' || state === 'resolved') {
      rule.state = 'pending';
      // Prometheus restores `for` after its second evaluation.
      rule.dueMs = isRestorable
        ? nowMs + 2 * this.evaluationMs
        : Math.max(sinceMs, this.#startMs) + (spec.forMs ?? 0);
    }
    if (rule.state !== 'pending' || nowMs < rule.dueMs) return;
    rule.state = 'firing';
    rule.firedAtMs = (this.#sender.reusesStartsAt === true ? rule.firedAtMs : undefined) ?? nowMs;
  }

  #posted({ spec, state, firedAtMs = 0, resolvedAtMs }: Rule, nowMs: number): PostedAlert {
    const { program, resendMs, skewMs = 0, evalDelayMs = 0, changesAnnotations } = this.#sender;
    const firing = state === 'firing';
    const startsAtMs = firedAtMs - evalDelayMs + skewMs;
    const endsAtMs =
      (firing ? nowMs + RESENDS_PER_LIFETIME * resendMs : resolvedAtMs - evalDelayMs) + skewMs;
    return {
      id: spec.id,
      firing,
      startsAtMs,
      endsAtMs,
      json: {
        labels: labelsOf(spec),
        ...(changesAnnotations && { annotations: { value: `${nowMs}` } }),
        startsAt: new Date(EPOCH_MS + startsAtMs).toISOString(),
        endsAt: new Date(EPOCH_MS + endsAtMs).toISOString(),
        ...(program && { generatorURL: GENERATOR_URLS[program] }),
      },
    };
  }
}

function inactiveRule(spec: AlertSpec, isRestorable: boolean): Rule {
  return {
    spec,
    state: 'inactive',
    dueMs: Infinity,
    firedAtMs: undefined,
    resolvedAtMs: 0,
    lastSentMs: -Infinity,
    isRestorable,
  };
}
