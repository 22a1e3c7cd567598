import type { MouseEvent, ReactElement } from 'react';
import { goTo } from '../../base/hash-route.ts';
import { useT } from '../../i18n/i18n.tsx';
import { Icon } from '../icons.tsx';
import { listStates } from './list-state.ts';

/** Returns to a list as the user left it, with its filter and scroll position. */
export function BackLink({ to }: { readonly to: 'alerts' | 'silences' }): ReactElement {
  const t = useT();
  const { href = `#/${to}`, historyState = null } = listStates.lastVisit(to) ?? {};
  const follow = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    goTo(href, 'push', historyState);
  };
  return (
    <a href={href} className="back" onClick={follow}>
      <Icon name="right" size={14} />
      {t(`nav.${to}`)}
    </a>
  );
}
