// At the end, all replicas have the same members and records.
import type { FinalState } from '../observations.ts';
import type { Evidence } from './evidence.ts';
import type { Finding } from './finding.ts';

export function checkConvergence(evidence: Evidence): Finding[] {
  const { plan, contract, finalStates } = evidence;
  const atMs = plan.endMs;
  const [first] = finalStates;
  if (first === undefined || contract.isFaulty([atMs - contract.boundMs, atMs])) return [];
  return finalStates.flatMap((state): Finding[] => {
    const { replica, members } = state;
    const compare = (kind: Finding['kind'], keys: readonly string[]): Finding[] =>
      keys.length === 0
        ? []
        : [
            {
              kind,
              atMs,
              message: `r${first.replica} and r${replica} differ in ${keys.join(', ')}`,
            },
          ];
    return [
      ...(members === plan.replicas
        ? []
        : [{ kind: 'missing member', atMs, message: `r${replica} has ${members}` } as const]),
      ...compare('different silences', differences(first, state, 'silences')),
      ...compare(
        'different logs',
        differences(first, state, 'log').filter((key) => isQuiet(evidence, key, first, state)),
      ),
    ];
  });
}

function differences(a: FinalState, b: FinalState, kind: 'silences' | 'log'): string[] {
  const keys = new Set([...a[kind].keys(), ...b[kind].keys()]);
  return [...keys].filter((key) => a[kind].get(key) !== b[kind].get(key));
}

/** An entry that has just been written may be on its way. One may also have expired on only one replica. */
function isQuiet({ earlierStates }: Evidence, key: string, ...states: FinalState[]): boolean {
  return states.every(
    ({ replica, log }) =>
      log.has(key) &&
      log.get(key) === earlierStates.find((each) => each.replica === replica)?.log.get(key),
  );
}
