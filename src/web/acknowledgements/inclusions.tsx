import type { ReactElement } from 'react';
import type { AcknowledgementView } from '../../contract/acknowledgements.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';

const MAX_LISTED = 3;

/** Which new alerts an acknowledgement includes, and how many have joined. */
export function Inclusions({
  of: { state, included, includesNew = [] },
}: {
  readonly of: AcknowledgementView;
}): ReactElement | null {
  const t = useT();
  if (included === undefined) return null;
  const omitted = includesNew.length - MAX_LISTED;
  const lines = [
    ...includesNew.slice(0, MAX_LISTED).map((labels) => {
      const pairs = Object.entries(labels).map(([name, value]) => `${name}=${value}`);
      return t('acknowledge.includesNew', { labels: visibleText(pairs.join(', ')) });
    }),
    omitted > 0 && t('alerts.others', { n: omitted }),
    state === 'active' && includesNew.length === 0 && t('acknowledge.includesNoMore'),
    included > 0 && t('acknowledge.includedCount', { n: included }),
  ].filter((line) => line !== false);
  if (lines.length === 0) return null;
  return (
    <ul className="acknowledgement-notes">
      {lines.map((line) => (
        <li key={line} className="soft">
          {line}
        </li>
      ))}
    </ul>
  );
}
