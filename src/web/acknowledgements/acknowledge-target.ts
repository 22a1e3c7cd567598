import { useSyncExternalStore } from 'react';
import type { AlertView } from '../../contract/alert-view.ts';
import { toError } from '../base/settle-each.ts';

/** The alerts of one acknowledgement. */
export interface TargetGroup {
  readonly id: string;
  readonly name: string;
  /** Never empty. */
  readonly alerts: readonly AlertView[];
  /** How many more alerts it has than the user saw in the list. */
  readonly added: number;
  /** Why the last attempt to acknowledge it failed. */
  readonly error?: Error;
}

/** The alerts that the acknowledge dialog is open for. */
export interface AcknowledgeTarget {
  /** Display name; undefined for a selection of several groups. */
  readonly name: string | undefined;
  /** The number of alerts that the user saw before opening the dialog. */
  readonly count: number;
  /** The dialog counts, lists and acknowledges exactly these. Undefined until they are loaded. */
  readonly groups: readonly TargetGroup[] | undefined;
  /** Why the alerts could not be loaded. */
  readonly error?: Error;
  readonly onSent?: ((failedIds: readonly string[]) => void) | undefined;
}

export function alertsOf({ groups }: AcknowledgeTarget): readonly AlertView[] | undefined {
  return groups?.flatMap(({ alerts }) => alerts);
}

class AcknowledgeTargetStore {
  #target: AcknowledgeTarget | undefined;
  readonly #listeners = new Set<() => void>();

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  readonly current = (): AcknowledgeTarget | undefined => this.#target;

  set(target: AcknowledgeTarget | undefined): void {
    this.#target = target;
    for (const listener of this.#listeners) listener();
  }
}

const store = new AcknowledgeTargetStore();

/**
 * Opens the dialog, or closes it for undefined. The state is global because virtualized rows
 * unmount when scrolled out of view.
 */
export function setAcknowledgeTarget(target: AcknowledgeTarget | undefined): void {
  store.set(target);
}

/** Returns false, and changes nothing, if the dialog has been closed or opened for other alerts. */
export function replaceAcknowledgeTarget(
  before: AcknowledgeTarget,
  after: AcknowledgeTarget | undefined,
): boolean {
  if (store.current() !== before) return false;
  store.set(after);
  return true;
}

/** Opens the dialog while its alerts load. They are not updated afterwards. */
export async function loadAcknowledgeTarget(
  known: Omit<AcknowledgeTarget, 'groups' | 'error'>,
  loading: Promise<readonly TargetGroup[]>,
): Promise<void> {
  const target = { ...known, groups: undefined };
  store.set(target);
  const result = await loading.then(
    (groups) => ({ groups }),
    (error: unknown) => ({ error: toError(error) }),
  );
  replaceAcknowledgeTarget(target, { ...target, ...result });
}

export function useAcknowledgeTarget(): AcknowledgeTarget | undefined {
  return useSyncExternalStore(store.subscribe, store.current);
}
