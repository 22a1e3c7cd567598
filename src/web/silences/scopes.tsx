import type { ReactElement } from 'react';
import type { AlertView } from '../../contract/alert-view.ts';
import type { MachineScope } from '../../contract/silences.ts';
import { useWithinScope } from '../access/within-scope.ts';
import { formatMatcher, type Matcher } from '../base/matchers.ts';
import { visibleText } from '../base/safe-link.ts';
import { usePreview } from '../queries/silences.ts';
import { useCount, useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import { machineOfDraft, matchersOfDraft, type Draft } from './draft.ts';
import { sameMatchers, scopesOf, unrestrictedNames, type Scope } from './scope.ts';

/** The number of matching alerts whose labels are considered. */
const SAMPLE_SIZE = 50;

type Preset = Scope & { readonly machine: MachineScope };

export interface ScopesProps {
  /** The alert that the user came from. */
  readonly alert: AlertView | undefined;
  /** The matchers that the form started with. */
  readonly linked: readonly Matcher[];
  readonly draft: Draft;
  readonly onChange: (changes: Partial<Draft>) => void;
}

/** Scope presets with their alert counts, and further labels for narrowing the silence. */
export function Scopes({ alert, linked, draft, onChange }: ScopesProps): ReactElement {
  const t = useT();
  const sample = usePreview({ matchers: linked, limit: SAMPLE_SIZE }).data?.page ?? [];
  const labels = alert?.labels;
  const offered = scopesOf(linked, { labels, example: alert ?? sample[0] });
  const sets = useWithinScope(
    offered.map((scope) => scope.matchers),
    labels,
  );
  // The matchers of the user's scope can make two presets equal.
  const scopes = offered.flatMap((scope, index) => {
    const own = sets[index];
    const isFirst = own && sets.findIndex((each) => each && sameMatchers(each, own)) === index;
    if (!isFirst) return [];
    const machine = machineOfDraft({ ...draft, matchers: own, typed: '' });
    return { ...scope, matchers: own, machine };
  });
  const matchers = matchersOfDraft(draft);
  const current = scopes.find((scope) => sameMatchers(matchers, scope.matchers));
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
            isChosen={scope === current}
            onChoose={() => choose(scope.matchers)}
          />
        ))}
      </div>
      {current?.kind === 'node' || current?.kind === 'instance' ? (
        <MachineNote key={current.kind} scope={current} />
      ) : (
        <ScopeNote linked={linked} matchers={matchers} sample={sample} />
      )}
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

/** Names the alerts that a node or instance scope silences, because a phone shows the preview only below the form. */
function MachineNote({ scope }: { readonly scope: Preset }): ReactElement {
  const t = useT();
  const { page = [], alerts = 0 } =
    usePreview({ matchers: scope.matchers, machine: scope.machine, limit: SAMPLE_SIZE }).data ?? {};
  const names = new Set(page.map(({ labels }) => labels['alertname'] ?? t('alerts.noName')));
  const firing = [...names, ...(alerts > page.length ? ['…'] : [])].join(', ');
  return (
    <WarningBox className="scope-note">
      <div>{t('scope.machine')}</div>
      {alerts > 0 && <div>{t('scope.firing', { names: visibleText(firing) })}</div>}
    </WarningBox>
  );
}

/** Names the labels that may have any value. It is a warning once one of the `linked` matchers is gone. */
function ScopeNote({
  linked,
  matchers,
  sample,
}: {
  readonly linked: readonly Matcher[];
  readonly matchers: readonly Matcher[];
  /** Alerts that the `linked` matchers match. */
  readonly sample: readonly AlertView[];
}): ReactElement | null {
  const t = useT();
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
  readonly scope: Preset;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}): ReactElement | null {
  const t = useT();
  const count = useCount();
  const preview = usePreview({ matchers: scope.matchers, machine: scope.machine, limit: 0 });
  if (preview.data?.forbidden && !isChosen) return null;
  return (
    <button type="button" className="preset scope" aria-pressed={isChosen} onClick={onChoose}>
      <span>{t(`scope.${scope.kind}`, { name: visibleText(scope.name ?? '') })}</span>
      <strong>{preview.data === undefined ? '·' : count(preview.data.alerts)}</strong>
    </button>
  );
}
