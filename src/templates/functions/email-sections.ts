// Divides the alerts of the default email into sections. A section shows what its alerts share once, then a line for each alert.
import { severityLabelOf } from '../../alerts/severity.ts';
import { subjectOf, SUMMARY_ANNOTATIONS, withoutLabelDump } from '../../labels/alert-subject.ts';
import { commonPairs } from '../../labels/common-pairs.ts';
import { Pairs } from '../../labels/pairs.ts';

/** A section with at most this many alerts has no placeholders and omits no label: it is short enough. */
const MAX_VERBATIM_ALERTS = 3;
/** Limits the cost of an alert with many labels. */
const MAX_PLACEHOLDERS = 10;
/** The last line of a label dump, which repeats the alert's labels. */
const LABELS_LINE = /\n *LABELS ?[=:] ?(?:map\[|\{).*/;
/** Such as Grafana's `__values__` and `__alert_rule_uid__`. */
const INTERNAL_NAME = /^__.+__$/;

/** The description of an alert, or the part of it that a section or a line shows. Missing texts are empty. */
export interface AlertDetails {
  readonly labels: Pairs;
  readonly annotations: Pairs;
  /** When it fired. */
  readonly period: string;
  /** The `expiryNote`. */
  readonly expiry: string;
  /** The generator URL. */
  readonly source: string;
}

export interface EmailAlert extends AlertDetails {
  readonly state: 'unacknowledged' | 'acknowledged' | 'expired' | 'resolved';
  /** See `newAlertsOf`. */
  readonly isNew: boolean;
  /** The date of `period`; empty if it spans several days. */
  readonly day: string;
  /** `period` without its date. */
  readonly periodInDay: string;
}

/** Alerts with the same state, name and severity. */
export interface EmailSection {
  /** The most urgent alert. */
  readonly first: EmailAlert;
  /** The whole alert, if there is only one. Prose can have placeholders such as `{pod}` for the labels of the lines. */
  readonly shared: AlertDetails;
  /** Empty if there is only one alert. */
  readonly lines: readonly EmailLine[];
}

export interface EmailLine {
  readonly alert: EmailAlert;
  /** The labels that identify the alert within its section, in display order. */
  readonly labelNames: readonly string[];
  /** The details of this alert that the section does not list as common to all of its alerts. */
  readonly own: Omit<AlertDetails, 'labels'>;
}

/** The sections are in the order of their first alerts. */
export function emailSections(alerts: readonly EmailAlert[]): readonly EmailSection[] {
  return [...Map.groupBy(alerts, sectionKeyOf).values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    return others.length === 0 ? { first, shared: first, lines: [] } : sectionOf(first, others);
  });
}

export function sectionKeyOf({ state, labels }: Pick<EmailAlert, 'state' | 'labels'>): string {
  return JSON.stringify([state, labels.get('alertname'), severityLabelOf(labels)]);
}

/** Whether the email displays a label or annotation with this name. Silence links use all labels. */
export function isVisibleName(name: string): boolean {
  return !INTERNAL_NAME.test(name);
}

function sectionOf(first: EmailAlert, others: readonly EmailAlert[]): EmailSection {
  const alerts = [first, ...others];
  const labels = commonPairs(alerts.map((each) => each.labels));
  const named = withLabelNames(alerts, labels);
  const common = commonPairs(alerts.map((each) => each.annotations));
  const prose = commonProse(named, common);
  const commonText = (field: 'period' | 'day' | 'expiry' | 'source'): string =>
    others.every((each) => each[field] === first[field]) ? first[field] : '';
  const [period, day] = [commonText('period'), commonText('day')];
  const ownPeriod = day === '' ? 'period' : 'periodInDay';
  const shared = {
    labels,
    annotations: Pairs.of({ ...common.toRecord(), ...prose.toRecord() }),
    period: period || day,
    expiry: commonText('expiry'),
    source: commonText('source'),
  };
  const lines = named.map(({ alert, labelNames }) => ({
    alert,
    labelNames,
    own: {
      annotations: ownAnnotations(alert.annotations, common, prose),
      period: period === '' ? alert[ownPeriod] : '',
      expiry: shared.expiry === '' ? alert.expiry : '',
      source: shared.source === '' ? alert.source : '',
    },
  }));
  return { first, shared, lines };
}

type NamedAlert = Omit<EmailLine, 'own'>;

/** Lists the labels that differ. In a long section, redundant ones are omitted, unless two lines would then be equal. */
function withLabelNames(alerts: readonly EmailAlert[], common: Pairs): readonly NamedAlert[] {
  const name = (withReporter: boolean): readonly NamedAlert[] =>
    alerts.map((alert) => {
      const { locationLabels, reporterLabels } = subjectOf(alert);
      const isShown = (name: string): boolean =>
        withReporter || !reporterLabels.includes(name) || !isRedundant(name, alert.labels);
      const labelNames = [...new Set([...locationLabels, ...alert.labels.names])].filter(
        (each) => !common.has(each) && isVisibleName(each) && isShown(each),
      );
      return { alert, labelNames };
    });
  const brief = name(alerts.length <= MAX_VERBATIM_ALERTS);
  const distinct = new Set(
    brief.map(({ alert, labelNames }) =>
      JSON.stringify(labelNames.map((each) => [each, alert.labels.get(each)])),
    ),
  );
  return distinct.size === alerts.length ? brief : name(true);
}

/** Whether a label of the exporter only repeats what another label of the line says. Any other may name the affected system. */
function isRedundant(name: string, labels: Pairs): boolean {
  if (name === 'instance') return labels.has('node') || labels.has('uid');
  return name === 'uid';
}

/** The prose annotations, other than the `common` ones, that differ only in their label dumps or in the labels of the lines. */
function commonProse(named: readonly NamedAlert[], common: Pairs): Pairs {
  const limit = named.length > MAX_VERBATIM_ALERTS ? MAX_PLACEHOLDERS : 0;
  const entries = SUMMARY_ANNOTATIONS.filter((name) => !common.has(name)).flatMap((name) => {
    const [text = '', ...others] = new Set(
      named.map(({ alert: { labels, annotations }, labelNames }) =>
        withPlaceholders(
          withoutLabelDump(annotations.get(name)),
          labels,
          labelNames.slice(0, limit),
        ),
      ),
    );
    return text === '' || others.length > 0 ? [] : [[name, text] as const];
  });
  return Pairs.of(Object.fromEntries(entries));
}

/** Replaces the values of these labels with `{name}`. The longest comes first, because a pod's name often contains its container's. */
function withPlaceholders(text: string, labels: Pairs, names: readonly string[]): string {
  // A URL with a placeholder would be a broken link.
  if (/https?:\/\//i.test(text)) return text;
  return names
    .filter((name) => labels.get(name) !== '')
    .sort((a, b) => labels.get(b).length - labels.get(a).length)
    .reduce((result, name) => result.split(labels.get(name)).join(`{${name}}`), text);
}

/** The annotations that the section does not show. Of its `prose`, that leaves the value in a label dump. */
function ownAnnotations(annotations: Pairs, common: Pairs, prose: Pairs): Pairs {
  const entries = [...annotations.entries()].flatMap(([name, text]) => {
    const rest = prose.has(name) ? text.slice(withoutLabelDump(text).length) : text;
    const shown = SUMMARY_ANNOTATIONS.includes(name) ? rest.replace(LABELS_LINE, '').trim() : rest;
    return common.has(name) || shown === '' ? [] : [[name, shown] as const];
  });
  return Pairs.of(Object.fromEntries(entries));
}
