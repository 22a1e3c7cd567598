// What two Prometheus replicas send in an ordinary hour. The texts have the size of the Kubernetes mixin's.
import { MINUTE_MS } from '../../src/base/duration.ts';
import { type BenchAlert, PROMETHEUS_LIFETIME_MS } from './alerts.ts';

export const SENDERS = [0, 1];
export const FIRING_ALERTS = 5000;
export const RULES = 200;
/** This many alerts begin each minute, and as many end. */
export const CHURN_PER_MINUTE = 5;
/** How long Prometheus resends a resolved alert. */
const RESOLVED_MINUTES = 15;
/** Replicas evaluate a rule at different times, so they disagree on the start and the end of an alert. */
const SENDER_OFFSET_MS = 7000;

export interface Sending {
  readonly sender: number;
  /** Counts the evaluations. Half of the rules quote a value that differs in each, and between the senders. */
  readonly evaluation: number;
  readonly startMs: number;
  readonly endMs: number;
}

/** The `n`-th alert. Its labels depend on `n` alone. */
export function ruleAlert(n: number, { sender, evaluation, startMs, endMs }: Sending): BenchAlert {
  const rule = n % RULES;
  const alertname = `KubeContainerResourceHigh${rule}`;
  const namespace = `team-${n % 23}-production`;
  const pod = `checkout-service-7d9f8b6c5-${n.toString(36).padStart(5, '0')}`;
  const percent = 80 + ((n * 31 + evaluation * 197 + sender * 89) % 2000) / 100;
  const usage = rule % 2 === 0 ? `${percent.toFixed(2)}%` : 'more than 80%';
  const expr = `sum by (cluster, namespace, pod, container) (rate(container_resource_${rule}_total{job="kubelet"}[5m])) / on (cluster, namespace, pod, container) kube_pod_container_resource_limits > 0.8`;
  // In the order in which Prometheus writes the keys.
  return {
    annotations: {
      description: `Container checkout of pod ${namespace}/${pod} has used ${usage} of its limit for the last 15 minutes.`,
      runbook_url: `https://runbooks.example/runbooks/kubernetes/${alertname.toLowerCase()}`,
      summary: 'A container is close to its resource limit.',
    },
    endsAt: new Date(endMs).toISOString(),
    startsAt: new Date(startMs - sender * SENDER_OFFSET_MS).toISOString(),
    generatorURL: `http://prometheus-k8s-${sender}.monitoring:9090/graph?g0.expr=${encodeURIComponent(expr)}&g0.tab=1`,
    labels: {
      alertname,
      cluster: 'production-eu',
      container: 'checkout',
      instance: `10.${(n >> 16) & 255}.${(n >> 8) & 255}.${n & 255}:10250`,
      job: 'kubelet',
      namespace,
      pod,
      prometheus: 'monitoring/k8s',
      series: `s${n}`,
      severity: rule % 3 === 0 ? 'critical' : 'warning',
    },
  };
}

/** What a sender posts during a minute, by rule. The first alerts began at `startMs`, and `n` ends in minute `n / 5 + 1`. */
export function alertsOfMinute(sender: number, minute: number, startMs: number): BenchAlert[] {
  const from = Math.max(0, minute - RESOLVED_MINUTES) * CHURN_PER_MINUTE;
  const to = FIRING_ALERTS + minute * CHURN_PER_MINUTE;
  const numbers = Array.from({ length: to - from }, (_, i) => from + i);
  const nowMs = startMs + minute * MINUTE_MS;
  const minuteMs = (n: number): number =>
    startMs + Math.floor(n / CHURN_PER_MINUTE + 1) * MINUTE_MS;
  return numbers
    .toSorted((a, b) => (a % RULES) - (b % RULES))
    .map((n, i) => {
      const isResolved = minuteMs(n) <= nowMs;
      const sentAtMs = nowMs + (i * MINUTE_MS) / numbers.length;
      return ruleAlert(n, {
        sender,
        evaluation: isResolved ? 0 : minute,
        startMs: n < FIRING_ALERTS ? startMs : minuteMs(n - FIRING_ALERTS),
        endMs: isResolved
          ? minuteMs(n) - sender * SENDER_OFFSET_MS
          : sentAtMs + PROMETHEUS_LIFETIME_MS,
      });
    });
}
