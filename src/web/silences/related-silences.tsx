import type { ReactElement } from 'react';
import type { SilenceView } from '../../contract/silences.ts';
import { useT } from '../i18n/i18n.tsx';
import { nameOfSilence } from './silence-matchers.tsx';

/** Offers to apply a change also to the silences of a machine's other addresses. `chosen` has their IDs. */
export function RelatedSilences({
  related = [],
  action,
  chosen,
  onChange,
}: {
  readonly related: SilenceView['related'];
  readonly action: 'expire' | 'extend' | 'end';
  readonly chosen: readonly string[];
  readonly onChange: (ids: readonly string[]) => void;
}): ReactElement[] {
  const t = useT();
  const toggle = (id: string): void =>
    onChange(chosen.includes(id) ? chosen.filter((each) => each !== id) : [...chosen, id]);
  return related.map(({ id, matcherSets }) => (
    <div key={id} className="field other-silence">
      <label>
        <input type="checkbox" checked={chosen.includes(id)} onChange={() => toggle(id)} />
        {t(`related.${action}`, { name: nameOfSilence({ matcherSets, comment: '' }) })}
      </label>
    </div>
  ));
}
