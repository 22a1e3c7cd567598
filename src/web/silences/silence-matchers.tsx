import type { ReactElement } from 'react';
import type { MatcherView } from '../../contract/common.ts';
import type { SilenceView } from '../../contract/silences.ts';
import { formatMatcher } from '../base/matchers.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';

/** The matchers of a silence. Multiple sets are alternatives. */
export function SilenceMatchers({
  sets,
  related,
}: {
  readonly sets: readonly (readonly MatcherView[])[];
  readonly related?: SilenceView['related'];
}): ReactElement {
  const t = useT();
  return (
    <div className="chips">
      {sets.map((matchers, index) => (
        <span key={index} className="chips">
          {index > 0 && <span className="soft">{t('silence.or')}</span>}
          {matchers.map((matcher) => {
            const text = visibleText(formatMatcher(matcher));
            return (
              <code key={text} className="matcher">
                {text}
              </code>
            );
          })}
        </span>
      ))}
      {related && <span className="badge">{t('machine.badge')}</span>}
    </div>
  );
}

/** Identifies a silence in a toast, by its matchers and comment. */
export function nameOfSilence({
  matcherSets,
  comment,
}: Pick<SilenceView, 'matcherSets' | 'comment'>): string {
  const matchers = matcherSets.flat().map(formatMatcher).join(', ');
  return visibleText(comment === '' ? matchers : `${matchers} (${comment})`);
}
