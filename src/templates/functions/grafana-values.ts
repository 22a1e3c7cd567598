import { genericSummaryOf } from '../../labels/alert-subject.ts';
import { Pairs } from '../../labels/pairs.ts';

/** An entry of `__values__`, such as `{"B":97.5,"C":1}`. Numbers stay as Grafana has printed them. */
const VALUE = /"([^"]+)":"?([^",}]+)/g;

/**
 * Grafana reports an alert's value in internal annotations, which the email hides. Without a summary, nothing else says
 * what was measured, so it becomes the annotation `values`, as for Grafana's webhook.
 */
export function withGrafanaValues(annotations: Pairs): Pairs {
  if (genericSummaryOf(annotations) !== '') return annotations;
  const entries = annotations.get('__values__').matchAll(VALUE);
  const values =
    Array.from(entries, ([, name = '', value = '']) => `${name}=${value}`).join(', ') ||
    annotations.get('__value_string__');
  return values === '' ? annotations : Pairs.of({ values, ...annotations.toRecord() });
}
