import type { ReactElement } from 'react';
import type { AlertView } from '../../api/contract/alert-view.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Age } from '../ui/time.tsx';
import { placeOf } from './place.ts';

/** Labels by which the alerts of a list are told apart, those first that say it best. */
const TELLING = ['pod', 'instance', 'node', 'device'];
const MOST = 2;

/** The names of the labels that tell some alerts apart, beyond name and place. */
export function distinguishingLabels(
  alerts: readonly Pick<AlertView, 'labels'>[],
): readonly string[] {
  const names = new Set(alerts.flatMap(({ labels }) => Object.keys(labels)));
  const [first] = alerts;
  const differing = [...names].filter((name) =>
    alerts.some(({ labels }) => labels[name] !== first?.labels[name]),
  );
  const known = TELLING.filter((name) => differing.includes(name));
  const others = differing.filter((name) => !TELLING.includes(name) && name !== 'alertname');
  return [...known, ...others].slice(0, MOST);
}

/** An alert in a few words: its name, where, what it says, and the values of some labels. */
export function AlertBrief({
  alert,
  telling,
  note,
}: {
  readonly alert: AlertView;
  readonly telling: readonly string[];
  /** What there is to say of it in this place. */
  readonly note?: string | undefined;
}): ReactElement {
  const t = useT();
  const { labels, annotations, startsAt } = alert;
  const values = telling.map((name) => labels[name] ?? '').filter((value) => value !== '');
  return (
    <span className="brief">
      <span className="brief-head">
        <strong>{visibleText(labels['alertname'] ?? t('alerts.noName'))}</strong>
        <span className="soft">{visibleText(placeOf(labels, {}).join(' · '))}</span>
        {note !== undefined && <span className="badge">{note}</span>}
        <span className="brief-age soft">
          <Age at={startsAt} brief />
        </span>
      </span>
      <span>{visibleText(annotations['summary'] ?? '')}</span>
      {values.length > 0 && <span className="mono soft">{visibleText(values.join(' · '))}</span>}
    </span>
  );
}
