import type { ReactElement } from 'react';
import type { MachineAddress } from '../../contract/silences.ts';
import { formatMatcher, type Matcher } from '../base/matchers.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { usePreview } from '../queries/silences.ts';
import { addressesOfDraft, type Draft, matchersOfDraft } from './draft.ts';
import { sameMatchers } from './scope.ts';

/** More would push the duration and the comment off a phone's screen. */
const MAX_LISTED = 5;

const textOf = ({ matchers }: MachineAddress): string => matchers.map(formatMatcher).join(', ');

/** Offers a further silence for each address that the server has found for a node or instance. */
export function OtherAddresses({
  draft,
  matchers,
  onChange,
}: {
  readonly draft: Draft;
  /** The draft's matchers, debounced. */
  readonly matchers: readonly Matcher[];
  readonly onChange: (changes: Partial<Draft>) => void;
}): ReactElement | null {
  const t = useT();
  const first = matchersOfDraft(draft);
  const { data, isPlaceholderData } = usePreview({ matchers, limit: 0 });
  const found = isPlaceholderData || !sameMatchers(matchers, first) ? undefined : data?.addresses;
  const chosen = addressesOfDraft(draft);
  if (found === undefined && chosen.length === 0) return null;
  // A chosen silence stays as the user saw it, even if the alerts that linked it resolve.
  const all = new Map([...(found ?? []), ...chosen].map((each) => [textOf(each), each]));
  const toggle = (one: MachineAddress): void => {
    const addresses = chosen.includes(one)
      ? chosen.filter((each) => each !== one)
      : [...chosen, one];
    onChange({ others: { first, addresses } });
  };
  return (
    <>
      {[...all].map(([text, one]) => (
        <div key={text} className="field other-silence">
          <label>
            <input type="checkbox" checked={chosen.includes(one)} onChange={() => toggle(one)} />
            <strong>{t(`address.${one.kind}`, { name: visibleText(one.name) })}</strong>
          </label>
          <AddedAlerts of={one} />
          <p className="soft">
            {t('address.matchers')} <code>{visibleText(text)}</code>
          </p>
        </div>
      ))}
      <p className="field soft">{t('address.unknown')}</p>
    </>
  );
}

function AddedAlerts({ of }: { readonly of: MachineAddress }): ReactElement | null {
  const t = useT();
  const { data, isPlaceholderData } = usePreview({ matchers: of.added, limit: MAX_LISTED });
  if (data === undefined || isPlaceholderData) return null;
  const { alerts, page } = data;
  if (alerts === 0) return <p>{t('address.none')}</p>;
  return (
    <>
      <p>{t('address.alerts', { n: alerts })}</p>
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
