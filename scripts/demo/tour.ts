import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../src/base/errors.ts';
import { eventually } from '../../test/support/eventually.ts';
import type { Message } from '../inbox/message.ts';
import { PEER_TIMEOUT_MS, REPLICA_COUNT } from './demo-cluster.ts';
import type { Snippet, StepState, StepText } from './state.ts';
import { isTourMessage } from './tour-alerts.ts';

export const STEP_TIMEOUT_MS = 45_000;
/** Longer than `group_wait`, and than the last replica waits for its peers, so that an extra notification is counted. */
const OBSERVATION_MS = (REPLICA_COUNT - 1) * PEER_TIMEOUT_MS + 1000;
const KINDS = ['email', 'webhook'] as const;

export interface Step extends StepText {
  /** The number of emails to expect, and also of webhooks. Without it, the step counts nothing. */
  readonly expectedCount?: number;
  /** Whether the step can run before the preceding ones. */
  readonly isIndependent?: boolean;
  /** Called once, when the step becomes available, because its commands depend on the preceding steps. */
  readonly prepare: () => Action;
}

interface Action {
  readonly snippets: readonly Snippet[];
  readonly run: (observe: (observation: string) => void) => Promise<void>;
}

interface Progress {
  readonly step: Step;
  phase: 'pending' | 'running' | 'finished';
  action?: Action;
  error?: string;
  readonly observations: string[];
  readonly counts: Record<Message['kind'], number>;
  readonly senders: Set<string>;
}

/** Runs each step once, one at a time, and compares what the inbox receives with what the step expects. */
export class Tour {
  readonly #progress: readonly Progress[];

  constructor(steps: readonly Step[]) {
    this.#progress = steps.map((step) => ({
      step,
      phase: 'pending',
      observations: [],
      counts: { email: 0, webhook: 0 },
      senders: new Set(),
    }));
  }

  /** Counts a message for the first unfinished step. It need not have started: the user can run its commands first. */
  record(message: Message): void {
    const current = this.#progress.find(({ phase }) => phase !== 'finished');
    if (current === undefined || !isTourMessage(message)) return;
    current.counts[message.kind]++;
    current.senders.add(message.sender ?? 'an unknown replica');
  }

  states(): readonly StepState[] {
    return this.#progress.map((progress) => ({
      title: progress.step.title,
      description: progress.step.description,
      button: progress.step.button,
      status: statusOf(progress),
      canRun: this.#canRun(progress),
      snippets: this.#isAvailable(progress) ? actionOf(progress).snippets : [],
      observations: observationsOf(progress),
      error: progress.error,
    }));
  }

  /** Resolves when the step has passed or failed. Rejects if it cannot run now. */
  async run(index: number): Promise<void> {
    const progress = this.#progress[index];
    if (progress === undefined || !this.#canRun(progress))
      throw new Error('step unavailable: run each step once, after the previous one has finished');
    progress.phase = 'running';
    try {
      await actionOf(progress).run((observation) => progress.observations.push(observation));
      await verifyCounts(progress);
    } catch (error) {
      progress.error = messageOf(error);
    }
    progress.phase = 'finished';
  }

  #isAvailable(progress: Progress): boolean {
    const previous = this.#progress[this.#progress.indexOf(progress) - 1];
    return (
      previous === undefined ||
      previous.phase === 'finished' ||
      progress.step.isIndependent === true
    );
  }

  #canRun(progress: Progress): boolean {
    const isIdle = this.#progress.every(({ phase }) => phase !== 'running');
    return isIdle && progress.phase === 'pending' && this.#isAvailable(progress);
  }
}

function actionOf(progress: Progress): Action {
  return (progress.action ??= progress.step.prepare());
}

async function verifyCounts({ step: { expectedCount }, counts }: Progress): Promise<void> {
  if (expectedCount === undefined) return;
  const expectation = `expected ${formatCounts({ email: expectedCount, webhook: expectedCount })}`;
  const hasArrived = (): boolean => KINDS.every((kind) => counts[kind] >= expectedCount);
  await eventually(hasArrived, expectation, STEP_TIMEOUT_MS);
  await sleep(OBSERVATION_MS);
  if (KINDS.some((kind) => counts[kind] > expectedCount))
    throw new Error(`too many notifications: ${expectation}`);
}

function statusOf({ phase, error }: Progress): StepState['status'] {
  if (phase !== 'finished') return phase;
  return error === undefined ? 'passed' : 'failed';
}

function observationsOf({
  step,
  phase,
  observations,
  counts,
  senders,
}: Progress): readonly string[] {
  if (phase === 'pending' || step.expectedCount === undefined) return observations;
  const from =
    senders.size === 0 ? '' : ` from ${new Intl.ListFormat('en').format([...senders].sort())}`;
  return [...observations, `Received ${formatCounts(counts)}${from}.`];
}

function formatCounts(counts: Progress['counts']): string {
  return KINDS.map((kind) => `${counts[kind]} ${kind}${counts[kind] === 1 ? '' : 's'}`).join(
    ' and ',
  );
}
