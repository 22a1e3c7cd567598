import type { ReactNode } from 'react';
import type { ReplicaState } from '../state.ts';

export function ReplicasView({
  replicas,
}: {
  readonly replicas: readonly ReplicaState[];
}): ReactNode {
  return (
    <nav className="replicas" aria-label="Replicas">
      {replicas.map(({ name, url, members, isSettled }) =>
        members === undefined ? (
          <span key={name} className="replica replica-down">
            <b>{name}</b> <small>down</small>
          </span>
        ) : (
          <a
            key={name}
            className="replica"
            data-sender={name}
            href={`${url}/#/alerts?silenced=true&inhibited=true`}
            target="_blank"
          >
            <b>{name}</b>{' '}
            <small>
              {isSettled ? `up, ${members - 1} ${members === 2 ? 'peer' : 'peers'}` : 'joining…'}
            </small>
          </a>
        ),
      )}
    </nav>
  );
}
