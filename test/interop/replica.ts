import { alertmanagerProgram, type ServerProgram, tocsinProgram } from '../support/servers.ts';

/** Either program. */
export type Kind = 'tocsin' | 'alertmanager';

/** Timeout for polling a replica, with slack for a busy machine. */
export const WAIT_MS = 60_000;

/** The program of this kind; the real Alertmanager has to be installed. */
export function programOf(kind: Kind): ServerProgram {
  if (kind === 'tocsin') return tocsinProgram();
  const found = alertmanagerProgram();
  if (found === undefined) throw new Error('the interop tests need prometheus-alertmanager');
  return found;
}
