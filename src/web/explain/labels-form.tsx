import type { ReactElement, ReactNode } from 'react';
import type { Labels } from '../../contract/common.ts';
import { filterText } from '../alerts/alerts-url.ts';
import { goTo, type HashRoute, hrefOf } from '../base/hash-route.ts';
import { type Matcher, parseMatchers } from '../base/matchers.ts';
import { isPlainText } from '../base/search-text.ts';
import { useT } from '../i18n/i18n.tsx';
import { ALL_ALERTS } from '../queries/alerts.ts';
import { MatcherInput } from '../ui/matcher-input.tsx';

function enteredMatchers({ params }: HashRoute): readonly Matcher[] {
  const text = params.get('labels') ?? '';
  const parsed = parseMatchers(text);
  if (parsed.kind === 'ok') return parsed.matchers;
  return isPlainText(text) ? [{ name: 'alertname', operator: '=', value: text.trim() }] : [];
}

/** Undefined unless the URL and the `typed` text form a valid label set, because a part of one could be routed differently. */
export function enteredLabels(route: HashRoute, typed = ''): Labels | undefined {
  const added = parseMatchers(typed);
  if (added.kind !== 'ok') return undefined;
  const matchers = [...enteredMatchers(route), ...added.matchers];
  const labels = Object.fromEntries(matchers.map(({ name, value }) => [name, value]));
  const isValid = matchers.every(
    (each) => each.operator === '=' && labels[each.name] === each.value,
  );
  return isValid && matchers.length > 0 ? labels : undefined;
}

interface LabelsFormProps {
  readonly title: string;
  readonly route: HashRoute;
  readonly error: Error | null;
  readonly onTyped?: (text: string) => void;
  readonly children?: ReactNode;
}

export function LabelsForm({
  title,
  route,
  error,
  children,
  ...input
}: LabelsFormProps): ReactElement {
  const t = useT();
  const matchers = enteredMatchers(route);
  const isInvalid = matchers.length > 0 && enteredLabels(route) === undefined;
  return (
    <div className="card try-labels">
      <span className="field-label">{title}</span>
      <MatcherInput
        {...input}
        label={t('routes.tryLabel')}
        matchers={matchers}
        defaultLabel="alertname"
        selection={ALL_ALERTS}
        onChange={(changed) =>
          goTo(hrefOf(`/${route.segments.join('/')}`, { labels: filterText(changed) }))
        }
        problem={isInvalid ? t('routes.onlyEqual') : error?.message}
      />
      {children}
    </div>
  );
}
