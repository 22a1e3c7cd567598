import type { ReactElement } from 'react';
import type { InhibitionView } from '../../contract/explain.ts';
import { alertHref } from '../alerts/alerts-url.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { LabelChip } from '../ui/labels.tsx';

/** The inhibit rules that mute or muted an alert, each with its source alerts and `equal` values. */
export function Inhibition({ of }: { readonly of: InhibitionView }): ReactElement {
  const t = useT();
  return (
    <div className="inhibition">
      {of.rules.map((rule) => (
        <Rule key={rule.index} rule={rule} isActive={of.active} />
      ))}
      {of.otherSources > 0 && (
        <p className="soft">{t('inhibition.others', { n: of.otherSources })}</p>
      )}
    </div>
  );
}

function Rule({
  rule: { index, name, sourceMatchers, targetMatchers, equal, sources },
  isActive,
}: {
  readonly rule: InhibitionView['rules'][number];
  readonly isActive: boolean;
}): ReactElement {
  const t = useT();
  const matchers = (texts: readonly string[]): ReactElement => (
    <code>{visibleText(`{${texts.join(', ')}}`)}</code>
  );
  return (
    <>
      <p className="muted-now">
        <Icon name="shield" size={14} /> {t(isActive ? 'mute.inhibition' : 'inhibition.past')}
      </p>
      <ul>
        {sources.map(({ fingerprint, title }) => (
          <li key={fingerprint}>
            <a href={alertHref({ fingerprint })}>{visibleText(title)}</a>
          </li>
        ))}
      </ul>
      <dl>
        <dt className="soft">{t(isActive ? 'inhibition.rule' : 'inhibition.currentRule')}</dt>
        <dd>
          {name !== undefined && <strong>{visibleText(name)} </strong>}
          <code>inhibit_rules[{index}]</code>
        </dd>
        <dt className="soft">{t('inhibition.source')}</dt>
        <dd>{matchers(sourceMatchers)}</dd>
        <dt className="soft">{t('inhibition.target')}</dt>
        <dd>{matchers(targetMatchers)}</dd>
        <dt className="soft">{t('inhibition.equal')}</dt>
        <dd className="chips">
          {equal.length === 0 && t('inhibition.noEqual')}
          {equal.map(({ name: label, value }) =>
            value === '' ? (
              <span key={label}>{t('inhibition.missing', { name: visibleText(label) })}</span>
            ) : (
              <LabelChip key={label} name={label} value={value} />
            ),
          )}
        </dd>
      </dl>
    </>
  );
}
