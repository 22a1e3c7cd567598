import type { ReactElement } from 'react';
import { formatMatcher, type Matcher } from '../base/matchers.ts';
import { visibleText } from '../base/safe-link.ts';
import { usePreview } from '../queries/silences.ts';
import { useCount, useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import { matchersOfDraft, type Draft } from './draft.ts';
import { sameMatchers, unrestrictedNames, type Scope } from './scope.ts';

/** The number of matching alerts whose label names are considered. */
const SAMPLE_SIZE = 20;

export interface ScopesProps {
  readonly scopes: readonly Scope[];
  /** The labels of the alert that the user came from. */
  readonly labels: Readonly<Record<string, string>> | undefined;
  /** The matchers that the form started with. */
  readonly linked: readonly Matcher[];
  readonly draft: Draft;
  readonly onChange: (changes: Partial<Draft>) => void;
}

/** Scope presets with their alert counts, and further labels for narrowing the silence. */
export function Scopes({ scopes, labels, linked, draft, onChange }: ScopesProps): ReactElement {
  const t = useT();
  const matchers = matchersOfDraft(draft);
  const choose = (chosen: readonly Matcher[]): void => onChange({ matchers: chosen, typed: '' });
  const others = Object.entries(labels ?? {})
    .filter(([name]) => !matchers.some((one) => one.name === name))
    .map(([name, value]): Matcher => ({ name, operator: '=', value }));
  return (
    <fieldset className="field scopes">
      <legend className="field-label">{t('scope.title')}</legend>
      <div className="scope-choices">
        {scopes.map((scope) => (
          <ScopeButton
            key={scope.kind}
            scope={scope}
            isChosen={sameMatchers(matchers, scope.matchers)}
            onChoose={() => choose(scope.matchers)}
          />
        ))}
      </div>
      <ScopeNote linked={linked} matchers={matchers} />
      {others.length > 0 && (
        <details className="disclosure scope-more">
          <summary>{t('scope.narrow')}</summary>
          <div className="chips">
            {others.map((one) => (
              <button
                key={one.name}
                type="button"
                className="label"
                onClick={() => choose([...matchers, one])}
              >
                <Icon name="plus" size={12} />
                <span className="label-value">{visibleText(formatMatcher(one))}</span>
              </button>
            ))}
          </div>
        </details>
      )}
    </fieldset>
  );
}

/** Names the labels that may have any value. It is a warning once one of the `linked` matchers is gone. */
function ScopeNote({
  linked,
  matchers,
}: {
  readonly linked: readonly Matcher[];
  readonly matchers: readonly Matcher[];
}): ReactElement | null {
  const t = useT();
  const sample = usePreview(linked, SAMPLE_SIZE).data?.page ?? [];
  const removed = unrestrictedNames(
    matchers,
    linked.map(({ name }) => name),
  );
  const names = unrestrictedNames(matchers, [
    ...removed,
    ...sample.flatMap(({ labels }) => Object.keys(labels)),
  ]);
  if (names.length === 0) return null;
  const values = { labels: visibleText(names.join(', ')) };
  if (removed.length === 0) return <p className="scope-note soft">{t('scope.any', values)}</p>;
  return <WarningBox className="scope-note">{t('scope.wider', values)}</WarningBox>;
}

function ScopeButton({
  scope,
  isChosen,
  onChoose,
}: {
  readonly scope: Scope;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}): ReactElement {
  const t = useT();
  const count = useCount();
  const preview = usePreview(scope.matchers, 0);
  const name = scope.matchers.find((one) => one.name === 'alertname')?.value ?? '';
  return (
    <button type="button" className="preset scope" aria-pressed={isChosen} onClick={onChoose}>
      <span>{t(`scope.${scope.kind}`, { name: visibleText(name) })}</span>
      <strong>{preview.data === undefined ? '·' : count(preview.data.alerts)}</strong>
    </button>
  );
}
