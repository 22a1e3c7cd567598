import type { ReactElement, ReactNode } from 'react';
import type {
  ClusterHealth,
  ConnectionFailure,
  MemberHealth,
  MissingPeer,
} from '../../contract/cluster-health.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Age, Time } from '../ui/time.tsx';
import { WarningBox } from '../ui/warning-box.tsx';

interface Props<Subject> {
  readonly of: Subject;
  readonly self: {
    /** The address that this replica advertises. */
    readonly address: string;
    /** Replicas that share a database connect over HTTP, so the remedies for gossip do not apply. */
    readonly hasDatabase: boolean;
  };
}

/** Missing peers and the problems of members, each with its likely remedy. */
export function ClusterProblems({ of, self }: Props<ClusterHealth>): ReactElement {
  return (
    <>
      {of.missing.map((each) => (
        <Missing key={[each.peer, each.address, each.member?.name].join()} of={each} self={self} />
      ))}
      {of.members.map((each) => (
        <MemberProblems key={each.name} of={each} self={self} />
      ))}
    </>
  );
}

function Missing({ of, self }: Props<MissingPeer>): ReactElement {
  const t = useT();
  const { state, address, peer = address, member, failure } = of;
  const label = member?.displayName ?? peer;
  const name = visibleText(label === address ? address : `${label} (${address})`);
  if (state === 'awaited') return <p className="soft">{t('cluster.awaited', { name })}</p>;
  return (
    <Problem title={t(`cluster.${state}`, { name })}>
      <FailureDetails of={failure} peer={address} self={self} />
    </Problem>
  );
}

function MemberProblems({ of, self }: Props<MemberHealth>): ReactElement {
  const t = useT();
  const { failure, clockSkewMs, differentConfig } = of;
  const name = visibleText(of.displayName);
  return (
    <>
      {failure !== undefined && (
        <Problem title={t(failureTitle(failure), { name })}>
          <FailureDetails of={failure} peer={of.address} self={self} />
        </Problem>
      )}
      {clockSkewMs !== undefined && (
        <Problem
          title={t(clockSkewMs > 0 ? 'cluster.clockAhead' : 'cluster.clockBehind', {
            name,
            seconds: Math.round(Math.abs(clockSkewMs) / 1000),
          })}
        >
          <div>{t('remedy.clock')}</div>
        </Problem>
      )}
      {differentConfig === 'recent' && (
        <p className="soft">{t('cluster.recentConfig', { name })}</p>
      )}
      {differentConfig === 'persistent' && (
        <Problem title={t('cluster.differentConfig', { name })}>
          <div>{t('remedy.config')}</div>
        </Problem>
      )}
      {differentConfig === 'receivers' && (
        <Problem title={t('cluster.differentReceivers', { name })}>
          <div>{t('remedy.receivers')}</div>
        </Problem>
      )}
    </>
  );
}

function failureTitle({ cause }: ConnectionFailure) {
  if (cause === 'not-admitted' || cause === 'not-admitted-by-peer')
    return `cluster.${cause}` as const;
  return cause === 'udp' ? 'cluster.noUdp' : 'cluster.failing';
}

function FailureDetails({
  of,
  peer,
  self,
}: Props<ConnectionFailure> & { readonly peer: string }): ReactElement {
  const t = useT();
  return (
    <>
      <div>
        {t(self.hasDatabase ? 'remedy.database' : `remedy.${of.cause}`, {
          address: self.address,
          peer,
        })}
      </div>
      <div className="soft">
        {t('cluster.since')} <Time at={of.since} /> (<Age at={of.since} /> {t('ago')})
      </div>
      {of.error !== undefined && <div className="soft mono">{visibleText(of.error)}</div>}
    </>
  );
}

function Problem({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <WarningBox className="warning-bad cluster-problem" role={undefined}>
      <strong>{title}</strong>
      {children}
    </WarningBox>
  );
}
