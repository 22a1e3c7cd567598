import type { Clock } from '../clock.ts';

/** Ctrl-C signals the whole process group, and a parent such as npm then forwards its own copy. */
const DUPLICATE_WINDOW_MS = 1000;

/** `hangup` reloads the configuration; `stop` starts a graceful shutdown. */
export interface SignalHandlers {
  /** SIGHUP. */
  hangup(): void;
  /** SIGINT or SIGTERM. Another one, more than a second later, terminates the process immediately. */
  stop(signal: string): void;
}

/** Calls the handlers on signals until the returned function is called. */
export function onSignals(handlers: SignalHandlers, clock: Clock): () => void {
  let isStopping = false;
  const hangup = (): void => handlers.hangup();
  const stop = (signal: string): void => {
    if (isStopping) return;
    isStopping = true;
    // Keep handling SIGHUP: its default action would kill the process during shutdown.
    clock.after(DUPLICATE_WINDOW_MS, () => process.off('SIGINT', stop).off('SIGTERM', stop));
    handlers.stop(signal);
  };
  const unsubscribe = (): void => {
    process.off('SIGHUP', hangup).off('SIGINT', stop).off('SIGTERM', stop);
  };
  process.on('SIGHUP', hangup).on('SIGINT', stop).on('SIGTERM', stop);
  return unsubscribe;
}
