import type { Clock, Timer } from './clock.ts';
import type { Logger } from './logger.ts';

export interface TaskOptions {
  /**
   * Whether omitting the task changes no notification, as long as the configuration stays the same. Only
   * `tocsin test` omits such tasks. Called at `start`.
   */
  readonly isOptional?: () => boolean;
}

export interface PeriodicTask extends TaskOptions {
  readonly name: string;
  readonly intervalMs: number;
  /** Never throws. */
  readonly run: () => void;
}

/** Runs periodic work. A task that fails is logged and runs again at its next interval. Task names must be unique. */
export abstract class Scheduler {
  readonly #logger: Logger;
  readonly #tasks: PeriodicTask[] = [];
  #timers: Timer[] = [];

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Registers a task that runs from `start` to `stop`. Call it while providers are constructed. */
  every(name: string, intervalMs: number, task: () => unknown, options: TaskOptions = {}): void {
    this.#tasks.push({ ...options, name, intervalMs, run: () => void this.#run(name, task) });
  }

  /**
   * Runs a task from now until it is canceled, for work that must continue during shutdown. Skips an interval while the
   * previous run is unfinished.
   */
  repeat(name: string, intervalMs: number, task: () => Promise<void> | void): Timer {
    let running: Promise<void> | undefined;
    const run = (): void => {
      running ??= this.#run(name, task).then(() => (running = undefined));
    };
    return this.schedule({ name, intervalMs, run });
  }

  start(): void {
    this.#timers = this.#tasks.map((task) => this.schedule(task));
  }

  stop(): void {
    for (const timer of this.#timers.splice(0)) timer.cancel();
  }

  protected abstract schedule(task: PeriodicTask): Timer;

  async #run(name: string, task: () => unknown): Promise<void> {
    try {
      await task();
    } catch (error) {
      this.#logger.error('periodic task failed', { task: name, err: error });
    }
  }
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
