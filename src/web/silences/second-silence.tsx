import type { ReactElement } from 'react';
import type { PreviewResponse } from '../../contract/silences.ts';
import { usePermissions } from '../access/use-permissions.ts';
import { formatMatcher, type Matcher } from '../base/matchers.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { usePreview } from '../queries/silences.ts';
import { type Draft, matchersOfDraft, secondOfDraft } from './draft.ts';
import {
  linkMatchers,
  machineSilenceOf,
  sameNameSilence,
  type SecondSilence,
  secondSilenceOf,
} from './other-address.ts';

/** The number of the machine's alerts that are searched for its other address. */
const SAMPLE_SIZE = 100;
/** More would push the duration and the comment off a phone's screen. */
const MAX_LISTED = 5;

/** Offers a second silence for the other address of a node or instance, with the alerts that it would add. */
export function SecondSilenceOffer({
  draft,
  onChange,
}: {
  readonly draft: Draft;
  readonly onChange: (changes: Partial<Draft>) => void;
}): ReactElement | null {
  const t = useT();
  const first = matchersOfDraft(draft);
  const chosen = secondOfDraft(draft);
  const found = useOtherAddress(first);
  // A chosen silence stays as the user saw it, even if the alerts that linked it resolve.
  const second = chosen ?? found;
  const added = useExactPreview(second?.added, MAX_LISTED);
  if (second === undefined || (chosen ?? added) === undefined) return null;
  return (
    <div className="field second-silence">
      <label>
        <input
          type="checkbox"
          checked={chosen !== undefined}
          onChange={({ currentTarget }) =>
            onChange({ second: currentTarget.checked ? { ...second, first } : undefined })
          }
        />
        <strong>{t(`second.${second.kind}`, { name: visibleText(second.name) })}</strong>
      </label>
      {added !== undefined && <AddedAlerts of={added} />}
      <p className="soft">
        {t('second.matchers')}{' '}
        <code>{visibleText(second.matchers.map(formatMatcher).join(', '))}</code>
      </p>
    </div>
  );
}

function AddedAlerts({ of: { alerts, page } }: { readonly of: PreviewResponse }): ReactElement {
  const t = useT();
  if (alerts === 0) return <p>{t('second.none')}</p>;
  return (
    <>
      <p>{t('second.alerts', { n: alerts })}</p>
      <ul>
        {page.map(({ fingerprint, labels, object }) => (
          <li key={fingerprint}>
            {visibleText(labels['alertname'] ?? t('alerts.noName'))}{' '}
            <span className="soft">
              {visibleText([labels['severity'], object].filter(Boolean).join(' · '))}
            </span>
          </li>
        ))}
        {alerts > page.length && <li>{t('preview.more', { n: alerts - page.length })}</li>}
      </ul>
    </>
  );
}

/** The second silence that firing alerts suggest, if the user may create it. */
function useOtherAddress(matchers: readonly Matcher[]): SecondSilence | undefined {
  const { scopes, denial } = usePermissions();
  const grantedNames = scopes.flat().map(({ name }) => name);
  const first = machineSilenceOf(matchers, grantedNames);
  const linking = useExactPreview(first && linkMatchers(first), SAMPLE_SIZE);
  const sameName = useExactPreview(first && sameNameSilence(first).added, 0);
  if (first === undefined || linking === undefined || sameName === undefined) return undefined;
  const second = secondSilenceOf(first, linking.page, sameName.alerts > 0);
  return second && denial({ matcherSets: [second.matchers] }) === undefined ? second : undefined;
}

/** Unlike `usePreview`, never returns the response for previous matchers. */
function useExactPreview(
  matchers: readonly Matcher[] | undefined,
  limit: number,
): PreviewResponse | undefined {
  const { data, isPlaceholderData } = usePreview(matchers ?? [], limit);
  return isPlaceholderData ? undefined : data;
}
