import type { ReactElement } from 'react';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import { type Draft, keepsRelated, machineOfDraft } from './draft.ts';
import type { Affected } from './use-affected.ts';

/** Lets the silence of a node or instance cover the other names that the server derives for it. */
export function MachineFields({
  draft,
  affected: { preview, matchers },
  onChange,
}: {
  readonly draft: Draft;
  readonly affected: Affected;
  readonly onChange: (changes: Partial<Draft>) => void;
}): ReactElement | null {
  const t = useT();
  const { machine, addresses = [] } = preview.data ?? {};
  // Without matchers, the query is disabled and keeps its previous response.
  if (machine === undefined || matchers.length === 0) return null;
  const { name, domain, uncovered, fullName = `${name}.example.org` } = machine;
  const scope = machineOfDraft(draft);
  const isWhole = scope !== 'none' && addresses.length > 0;
  // A saved silence keeps its domains, even if its name has turned out to be ambiguous.
  const hasDomains = domain === 'open' || (scope === 'any-domain' && keepsRelated(draft));
  return (
    <div className="field machine">
      {addresses.length > 0 && (
        <label>
          <input
            type="checkbox"
            checked={isWhole}
            onChange={() => onChange({ machine: isWhole ? 'none' : 'exact' })}
          />
          <strong>{t('machine.whole', { name })}</strong>
        </label>
      )}
      {isWhole &&
        addresses.map(({ kind, name: ownName }) =>
          [...new Set([name, ownName])].map((each) => (
            <p key={each}>
              {t(kind === 'node' ? 'machine.node' : 'machine.ports', { name: each })}
            </p>
          )),
        )}
      {isWhole && hasDomains && (
        <label>
          <input
            type="checkbox"
            checked={scope === 'any-domain'}
            onChange={() => onChange({ machine: scope === 'exact' ? 'any-domain' : 'exact' })}
          />
          {t('machine.anyDomain', { name, fullName: visibleText(fullName) })}
        </label>
      )}
      {isWhole && hasDomains && scope === 'any-domain' && (
        <WarningBox>{t('machine.namesakes', { name })}</WarningBox>
      )}
      {domain === 'ambiguous' && <p>{t('machine.ambiguous', { name })}</p>}
      {uncovered > 0 && <p>{t('machine.uncovered', { n: uncovered, name })}</p>}
      <p className="soft">{t('machine.unknown')}</p>
    </div>
  );
}
