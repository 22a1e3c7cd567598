import type { Clock, Timer } from './clock.ts';
import { messageOf } from './errors.ts';
import type { Logger } from './logger.ts';

export interface TaskOptions {
  /**
   * Whether omitting the task changes no notification, as long as the configuration stays the same. Only
   * `tocsin config test` omits such tasks. Called at `start`.
   */
  readonly isOptional?: () => boolean;
}

export interface PeriodicTask extends TaskOptions {
  readonly name: string;
  readonly intervalMs: number;
  /** Never throws. */
  readonly run: () => void;
}

/** Periodic work. Modules register tasks while they are constructed; these run from `start` to `stop`. */
export abstract class Scheduler {
  readonly #logger: Logger;
  readonly #tasks: PeriodicTask[] = [];
  #timers: Timer[] = [];

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** A task that fails is logged and runs again at its next interval. */
  every(name: string, intervalMs: number, task: () => unknown, options: TaskOptions = {}): void {
    const run = async (): Promise<void> => {
      try {
        await task();
      } catch (error) {
        this.#logger.error('periodic task failed', { task: name, err: messageOf(error) });
      }
    };
    this.#tasks.push({ ...options, name, intervalMs, run: () => void run() });
  }

  start(): void {
    this.#timers = this.#tasks.map((task) => this.schedule(task));
  }

  stop(): void {
    for (const timer of this.#timers.splice(0)) timer.cancel();
  }

  protected abstract schedule(task: PeriodicTask): Timer;
}

/** Runs tasks on a `Clock`, for virtual time. The server uses `@nestjs/schedule` instead. */
export class ClockScheduler extends Scheduler {
  readonly #clock: Clock;

  constructor(clock: Clock, logger: Logger) {
    super(logger);
    this.#clock = clock;
  }

  protected schedule({ intervalMs, run }: PeriodicTask): Timer {
    const tick = (): void => {
      timer = this.#clock.after(intervalMs, tick);
      run();
    };
    let timer = this.#clock.after(intervalMs, tick);
    return { cancel: () => timer.cancel() };
  }
}
