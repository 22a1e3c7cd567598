import type { SeededRandom } from '../engine/seeded-random.ts';

/** How likely a seed is to use each feature. Changing a probability changes existing seeds. */
const BASIC_PROBABILITIES = {
  sources: 0.7,
  'balanced-prometheus': 0.4,
  acknowledgements: 0.6,
  escalation: 0.6,
  heartbeats: 0.4,
  'planned-silences': 0.4,
  digests: 0.15,
  crashes: 0.35,
  rollouts: 0.5,
  'lost-disks': 0.6,
  partitions: 0.25,
  'receiver-outages': 0.25,
  'lost-responses': 0.2,
  'unreachable-replica': 0.2,
  'database-outages': 0.3,
} as const;

const TIMING_PROBABILITIES = {
  'single-server': 0.1,
  refiring: 0.4,
  'immediate-refiring': 0.25,
  'reused-starts-at': 0.1,
  'skewed-sender': 0.15,
  'second-prometheus': 0.2,
  'request-crashes': 0.1,
  pauses: 0.1,
  starvation: 0.05,
  'unreachable-receiver': 0.07,
  'failing-gateway': 0.05,
  'long-partition': 0.05,
  'slow-network': 0.15,
} as const;

const HOST_PROBABILITIES = {
  'disk-faults': 0.15,
  'database-faults': 0.15,
  'clock-skew': 0.1,
  lag: 0.05,
} as const;

const INCIDENT_PROBABILITIES = {
  'escalation-steps': 0.5,
  incidents: 0.5,
  'route-edits': 0.4,
} as const;

const FEATURE_PROBABILITIES = {
  ...BASIC_PROBABILITIES,
  ...TIMING_PROBABILITIES,
  ...HOST_PROBABILITIES,
  ...INCIDENT_PROBABILITIES,
};

export type Feature = keyof typeof FEATURE_PROBABILITIES;
export const FEATURES = Object.keys(FEATURE_PROBABILITIES) as readonly Feature[];
/** The features that delay, repeat or reorder messages, or remove the peers. */
export const TIMING_FEATURES = Object.keys(TIMING_PROBABILITIES) as readonly Feature[];
export const HOST_FEATURES = Object.keys(HOST_PROBABILITIES) as readonly Feature[];
/** They need `escalation`. */
export const INCIDENT_FEATURES = Object.keys(INCIDENT_PROBABILITIES) as readonly Feature[];
export const FEATURE_GROUPS: ReadonlyMap<string, readonly Feature[]> = new Map([
  ['timing', TIMING_FEATURES],
  ['host', HOST_FEATURES],
  ['incident', INCIDENT_FEATURES],
]);

const DATABASE_FEATURES: readonly Feature[] = ['database-outages', 'database-faults'];

/** A single server has no peers, and no design survives the loss of its disk. */
const CLUSTER_FEATURES: readonly Feature[] = [
  'partitions',
  'lost-disks',
  'unreachable-receiver',
  'failing-gateway',
  'long-partition',
  'slow-network',
  'clock-skew',
];

export interface FeatureOptions {
  readonly database?: boolean;
  /** Exactly these features, instead of the seed's choice. */
  readonly only?: readonly Feature[];
  readonly with?: readonly Feature[];
  readonly without?: readonly Feature[];
}

export function chooseFeatures(
  random: SeededRandom,
  { database = false, only, with: added = [], without = [] }: FeatureOptions,
): Feature[] {
  const isDrawn = (feature: Feature): boolean =>
    only?.includes(feature) ??
    random.fork(`uses ${feature}`).chance(FEATURE_PROBABILITIES[feature]);
  const features = FEATURES.filter(
    (feature) =>
      (isDrawn(feature) || added.includes(feature)) &&
      !without.includes(feature) &&
      (database || !DATABASE_FEATURES.includes(feature)),
  );
  const excluded: readonly Feature[] = [
    ...(features.includes('single-server') ? CLUSTER_FEATURES : []),
    ...(features.includes('escalation') ? [] : INCIDENT_FEATURES),
    ...(features.includes('incidents') ? [] : (['route-edits'] as const)),
  ];
  return features.filter((feature) => !excluded.includes(feature));
}
