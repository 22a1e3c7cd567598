import { Pairs } from './pairs.ts';
import { EXPORTED_PREFIX, reporterLabelsOf } from './reporter-labels.ts';

/** Kubernetes objects whose names are unique only within a namespace. */
const NAMESPACED_OBJECT_LABELS = [
  'persistentvolumeclaim',
  'job_name',
  'cronjob',
  'horizontalpodautoscaler',
  'poddisruptionbudget',
  'resourcequota',
  'ingress',
  'pod',
  'deployment',
  'statefulset',
  'daemonset',
];
/** The first of these labels that an alert has names its object. */
const OBJECT_LABELS = [
  ...NAMESPACED_OBJECT_LABELS,
  'persistentvolume',
  'node',
  'host',
  'hostname',
  'server',
  'instance',
  'service',
  'job',
];
/** Labels that name a part of the object, such as a file system, a table or a systemd unit. */
const PART_LABELS = [
  'container',
  'device',
  'mountpoint',
  'datname',
  'relname',
  'slot_name',
  'name',
  'resource',
  'target',
];
/** Labels that a message shows in its heading. */
export const HEADING_LABELS = ['alertname', 'severity', 'priority'];
/** Displayed before the object, broadest first. */
export const SCOPE_LABELS = ['cluster', 'namespace'];
/** Displayed after the object, before any other labels. */
const CONTEXT_LABELS = ['team', ...OBJECT_LABELS];

/** The annotations that describe an alert in prose, in order of preference. */
export const SUMMARY_ANNOTATIONS = ['summary', 'description', 'message'];
/** In characters. Messages truncate a summary here, so a later mention of the object does not count. */
const SEARCHED_LENGTH = 300;
/** Many published rules end their description with the value and a dump of all labels. */
const LABEL_DUMP = /\n *(?:VALUE|LABELS) ?[=:]/;
const WORD_CHARACTER = /\w/;

/** What an alert is about. Every view and message that names an alert uses this. */
export interface AlertSubject {
  /** Such as `api-0 (proxy)`. Empty if no label names an object. */
  readonly object: string;
  /** With its namespace, if it has one: `shop/api-0 (proxy)`. */
  readonly qualifiedObject: string;
  /** The names of the labels in `qualifiedObject`. */
  readonly objectLabels: readonly string[];
  /** The names of the labels that describe the exporter or the scrape. */
  readonly reporterLabels: readonly string[];
  /** The names of all labels except the heading and reporter labels, in display order. */
  readonly locationLabels: readonly string[];
  /** The first annotation that names the object, or else the generic summary. */
  readonly summary: string;
  /** Whether `summary` leaves out a part of `object`. */
  readonly isObjectOmitted: boolean;
}

interface Described {
  readonly labels: Pairs;
  readonly annotations: Pairs;
}

export function subjectOf({ labels, annotations }: Described): AlertSubject {
  const reporter = reporterLabelsOf(labels);
  const own = labels.names.filter((name) => labels.get(name) !== '' && !reporter.includes(name));
  const { namespace, names } = findObject(labels, own);
  const objectLabels = [...namespace, ...names];
  const values = names.map((name) => labels.get(name));
  const summary =
    SUMMARY_ANNOTATIONS.map((name) => withoutLabelDump(annotations.get(name))).find((text) =>
      values.some((value) => mentions(text, value)),
    ) ?? genericSummaryOf(annotations);
  const [main = '', ...parts] = values;
  const object = parts.length > 0 ? `${main} (${parts.join(', ')})` : main;
  const ordered = [...among(own, SCOPE_LABELS), ...names, ...among(own, CONTEXT_LABELS), ...own];
  return {
    object,
    qualifiedObject: [...namespace.map((name) => labels.get(name)), object].join('/'),
    objectLabels,
    reporterLabels: reporter.filter((name) => !names.includes(name)),
    locationLabels: [...new Set(ordered)].filter((name) => !HEADING_LABELS.includes(name)),
    summary,
    isObjectOmitted: !values.every((value) => mentions(summary, value)),
  };
}

/** `KubePodCrashLooping · shop/cart-0`. Empty if the alert has neither a name nor an object. */
export function alertTitle(labels: Pairs): string {
  const { qualifiedObject } = subjectOf({ labels, annotations: Pairs.empty });
  return [labels.get('alertname'), qualifiedObject].filter((part) => part !== '').join(' · ');
}

/** The summary as its author ranked it. The alerts of one rule often share it. */
export function genericSummaryOf(annotations: Pairs): string {
  return SUMMARY_ANNOTATIONS.map((name) => annotations.get(name)).find((text) => text !== '') ?? '';
}

/** The summary, preceded by the object unless the summary or the `groupLabels` of the title name it. */
export function summaryWithObject(alert: Described, groupLabels: Pairs): string {
  const { qualifiedObject, objectLabels, summary, isObjectOmitted } = subjectOf(alert);
  if (!isObjectOmitted || objectLabels.every((name) => groupLabels.has(name))) return summary;
  return summary === '' ? qualifiedObject : `${qualifiedObject}: ${summary}`;
}

/** The label names to display, in order: those of the object, then others up to a total of `limit`. */
export function displayedLabels(
  { objectLabels, locationLabels }: AlertSubject,
  isCandidate: (name: string) => boolean,
  limit: number,
): readonly string[] {
  const candidates = locationLabels.filter(isCandidate);
  const others = candidates.filter((name) => !objectLabels.includes(name));
  const objectCount = candidates.length - others.length;
  const omitted = new Set(others.slice(Math.max(0, limit - objectCount)));
  return candidates.filter((name) => !omitted.has(name));
}

/** The label names of the object and its parts, and of its namespace if it needs one. */
function findObject(
  labels: Pairs,
  own: readonly string[],
): { readonly namespace: readonly string[]; readonly names: readonly string[] } {
  const [main] = among(own, OBJECT_LABELS);
  if (main === undefined) {
    const parts = among(own, PART_LABELS);
    const namespace = among(own, ['namespace']);
    if (parts.length > 0) return { namespace, names: parts };
    // With nothing else to name, the alert is about the namespace or the exporter itself.
    return { namespace: [], names: labels.has('instance') ? ['instance'] : namespace };
  }
  // An address alone rarely tells which service is affected.
  const partLabels = main === 'instance' ? ['service', ...PART_LABELS] : PART_LABELS;
  const parts = among(own, partLabels).filter(
    (name) => !mentions(labels.get(main), labels.get(name)),
  );
  const isNamespaced = among([main], NAMESPACED_OBJECT_LABELS).length > 0;
  return { namespace: isNamespaced ? among(own, ['namespace']) : [], names: [main, ...parts] };
}

/** The `names` that are `wanted`, with or without the `exported_` prefix, in the order of `wanted`. */
function among(names: readonly string[], wanted: readonly string[]): readonly string[] {
  const candidates = names.some((name) => name.startsWith(EXPORTED_PREFIX))
    ? wanted.flatMap((name) => [EXPORTED_PREFIX + name, name])
    : wanted;
  return candidates.filter((name) => names.includes(name));
}

export function withoutLabelDump(text: string): string {
  return text.split(LABEL_DUMP, 1)[0] ?? '';
}

/** Matches whole words, so that `db-1` is not found in `db-10`. */
function mentions(text: string, value: string): boolean {
  const searched = text.slice(0, SEARCHED_LENGTH);
  if (value === '') return false;
  for (let at = searched.indexOf(value); at >= 0; at = searched.indexOf(value, at + 1))
    if (!WORD_CHARACTER.test(text.charAt(at - 1) + text.charAt(at + value.length))) return true;
  return false;
}
