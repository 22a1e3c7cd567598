import type { ShiftsResponse, ShiftView } from './schedules.ts';

/**
 * The shifts as the web UI and CLI show them. A backup whom nothing pages is omitted, because users would rely on them.
 * Servers up to 0.8.0 do not set `pagesBackup`.
 */
export function withPagedBackups({ shifts, pagesBackup }: ShiftsResponse): readonly ShiftView[] {
  return pagesBackup === false ? shifts.map((shift) => ({ ...shift, backups: [] })) : shifts;
}
