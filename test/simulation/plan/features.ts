import type { SeededRandom } from '../engine/seeded-random.ts';

/** How likely a seed is to use each part of the workload. */
const WORKLOAD = {
  stories: 0.1,
  'single-server': 0.1,
  'two-replicas': 0.1,
  'five-replicas': 0.03,
  'default-intervals': 0.08,
  'long-run': 0,
  'short-intervals': 0.1,
  'no-resolved': 0.3,
  'unset-resolved': 0.5,
  email: 0.4,
  'email-defaults': 0.7,
  'connection-limit': 0.4,
  'edited-messages': 0.4,
  vmalert: 0.15,
  'script-sender': 0.15,
  'sender-restarts': 0.15,
  maintenance: 0.15,
  'balanced-prometheus': 0.4,
  'second-prometheus': 0.2,
  'skewed-sender': 0.15,
  'reused-starts-at': 0.1,
  'changed-annotations': 0.4,
  continue: 0.2,
  'min-interval': 0.6,
  'sms-recipe': 0.5,
  'sms-sibling': 0.7,
  'slow-receivers': 0.2,
  sources: 0.7,
  refiring: 0.4,
  'immediate-refiring': 0.25,
  heartbeats: 0.4,
  silences: 0.3,
  'planned-silences': 0.3,
  inhibition: 0.25,
  'time-intervals': 0.15,
  'mute-action': 0.3,
  acknowledgements: 0.6,
  'ending-acknowledgements': 0.4,
  escalation: 0.6,
  'escalation-steps': 0.5,
  'call-outcomes': 0.5,
  'step-hours': 0.3,
  'step-repeats': 0.3,
  incidents: 0.5,
  'route-edits': 0.4,
  'receiver-edits': 0.15,
  // These change a fault: a crash into a reboot, a partition into a cut-off, a slow network into a slow process, and an
  // integration's errors into requests without a response.
  reboots: 0.3,
  'cut-offs': 0.3,
  throttling: 0.3,
  hangs: 0.3,
  'lost-disks': 0.6,
  'late-disks': 0.3,
  // Only with `--with`, because 0.14.0 rejects the key in a comparison.
  'keep-firing': 0,
} as const;

/** What differs for a seed with at most one fault. */
const ONE_FAULT_WORKLOAD = {
  ...WORKLOAD,
  'default-intervals': 0.5,
  'long-run': 0.05,
  // It adds a second fault to a crash.
  'late-disks': 0,
} as const;

/** What differs for a seed with stories. They replace most other alerts, and small deployments run many more of them. */
const STORY_WORKLOAD = {
  'single-server': 0.75,
  'two-replicas': 0.7,
  'default-intervals': 0.15,
  'long-run': 0,
  'slow-receivers': 0.5,
  'no-resolved': 0.5,
  sources: 0.1,
  refiring: 0,
  'immediate-refiring': 0,
  heartbeats: 0.1,
  silences: 0.5,
  incidents: 0.3,
  reboots: 0.6,
  'cut-offs': 0.6,
} as const satisfies Partial<Record<keyof typeof WORKLOAD, number>>;

/** How likely each fault is in a seed with several. In a seed with one, this is its weight. */
const FAULTS = {
  crashes: 0.35,
  'request-crashes': 0.15,
  rollouts: 0.4,
  partitions: 0.25,
  'long-partition': 0.05,
  'packet-loss': 0.05,
  'slow-network': 0.1,
  'unreachable-replica': 0.15,
  'receiver-outages': 0.25,
  'failing-integration': 0.2,
  'long-outage': 0.2,
  'permanent-rejections': 0.15,
  'lost-responses': 0.2,
  'unreachable-receiver': 0.07,
  'rate-limit': 0.12,
  pauses: 0.12,
  starvation: 0.05,
  lag: 0.05,
  'disk-faults': 0.15,
  'database-outages': 0.25,
  'database-faults': 0.15,
  'clock-steps': 0.07,
  'clock-skew': 0.12,
  'failing-gateway': 0.05,
} as const;

type FaultFeature = keyof typeof FAULTS;

/** Stories with one fault mostly get those that every deployment has. */
const STORY_FAULTS = { ...FAULTS, crashes: 2, 'receiver-outages': 1, 'failing-integration': 1 };

export type Feature = keyof typeof WORKLOAD | FaultFeature;

const FAULT_FEATURES = Object.keys(FAULTS) as readonly FaultFeature[];
export const FEATURES = [...Object.keys(WORKLOAD), ...FAULT_FEATURES] as readonly Feature[];

/** The share of the seeds with at most one fault that have none. */
const FAULTLESS = 0.05;
/** By themselves, these are more than the contract for one fault allows. */
const COMBINED: readonly Feature[] = ['clock-steps', 'clock-skew', 'failing-gateway'];

const REQUIRES: Partial<Record<Feature, Feature>> = {
  'long-run': 'default-intervals',
  'long-outage': 'default-intervals',
  'min-interval': 'continue',
  'sms-recipe': 'min-interval',
  'sms-sibling': 'min-interval',
  'ending-acknowledgements': 'acknowledgements',
  'escalation-steps': 'escalation',
  'call-outcomes': 'escalation-steps',
  'step-hours': 'escalation-steps',
  'step-repeats': 'escalation-steps',
  'unset-resolved': 'no-resolved',
  'email-defaults': 'email',
  'connection-limit': 'email',
  incidents: 'escalation',
  'route-edits': 'incidents',
};

/** A single server has no peers, and no design survives the loss of its disk. */
const CLUSTER_FEATURES: readonly Feature[] = [
  'two-replicas',
  'five-replicas',
  'lost-disks',
  'partitions',
  'long-partition',
  'packet-loss',
  'slow-network',
  'unreachable-receiver',
  'clock-skew',
  'failing-gateway',
];

export interface FeatureOptions {
  readonly database?: boolean;
  /** Exactly these features, instead of the seed's choice. */
  readonly only?: readonly Feature[];
  readonly with?: readonly Feature[];
  readonly without?: readonly Feature[];
}

/** Odd seeds have at most one fault, and even ones at least two. */
export function hasOneFault(seed: number): boolean {
  return seed % 2 === 1;
}

export function chooseFeatures(
  seed: number,
  random: SeededRandom,
  options: FeatureOptions,
): Feature[] {
  const { database = false, only, with: added = [], without = [] } = options;
  if (only !== undefined) return [...only];
  const features: Feature[] = [];
  const isPossible = (feature: Feature): boolean => {
    const required = REQUIRES[feature];
    if (without.includes(feature) || (required && !features.includes(required))) return false;
    if (feature.startsWith('database') && !database) return false;
    return !(features.includes('single-server') && CLUSTER_FEATURES.includes(feature));
  };
  const isDrawn = (feature: Feature, probability: number): boolean =>
    (random.fork(`uses ${feature}`).chance(probability) || added.includes(feature)) &&
    isPossible(feature);
  const workload = {
    ...(hasOneFault(seed) ? ONE_FAULT_WORKLOAD : WORKLOAD),
    ...(isDrawn('stories', WORKLOAD.stories) && STORY_WORKLOAD),
  };
  for (const [feature, probability] of Object.entries(workload) as [Feature, number][])
    if (isDrawn(feature, probability)) features.push(feature);
  const faults = FAULT_FEATURES.filter(isPossible);
  const required = faults.filter((each) => added.includes(each));
  const choice = random.fork('faults');
  if (!hasOneFault(seed)) return [...features, ...severalOf(faults, required, choice)];
  if (required.length > 0 || choice.chance(FAULTLESS)) return [...features, ...required];
  return [
    ...features,
    ...oneOf(
      faults.filter((each) => !COMBINED.includes(each)),
      features.includes('stories') ? STORY_FAULTS : FAULTS,
      choice,
    ),
  ];
}

function oneOf(
  faults: readonly FaultFeature[],
  weights: Readonly<Record<FaultFeature, number>>,
  random: SeededRandom,
): FaultFeature[] {
  let left = random.between(
    0,
    faults.reduce((sum, each) => sum + weights[each], 0),
  );
  for (const fault of faults) if ((left -= weights[fault]) < 0) return [fault];
  return [];
}

function severalOf(
  faults: readonly FaultFeature[],
  required: readonly FaultFeature[],
  random: SeededRandom,
): FaultFeature[] {
  const drawn = faults.filter((each) => random.chance(FAULTS[each]) || required.includes(each));
  return drawn.length >= Math.min(2, faults.length) ? drawn : severalOf(faults, required, random);
}
