import type { ReactElement } from 'react';
import type { DepartedPeer } from '../../contract/common.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from './icons.tsx';
import { useClockText } from './time.tsx';

/** Notices for a result that lacks the data of some replicas. */
export function UnavailablePeers({
  peers = [],
  departed = [],
}: {
  readonly peers: readonly string[] | undefined;
  readonly departed?: readonly DepartedPeer[] | undefined;
}): ReactElement {
  const t = useT();
  const clock = useClockText();
  const namesOf = (names: readonly string[]): string => visibleText([...new Set(names)].join(', '));
  const last = departed.at(-1);
  const texts = [
    peers.length > 0 && t('cluster.unavailablePeers', { names: namesOf(peers) }),
    last !== undefined &&
      t('cluster.departedPeers', {
        n: departed.length,
        names: visibleText(last.displayName ?? last.name),
        at: clock(last.lastSeenAt),
      }),
  ].filter((text) => text !== false);
  return (
    <>
      {texts.map((text) => (
        <p key={text} className="unavailable-peers" role="status">
          <Icon name="alert" />
          <span>{text}</span>
        </p>
      ))}
    </>
  );
}
