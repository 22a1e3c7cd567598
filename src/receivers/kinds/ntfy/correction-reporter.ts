import type { SendResult } from '../../../notify/notifier.ts';

/** Bounds the set: warnings can contain label values, so each may be unique. */
const MAX_REPORTED = 100;

/** Reports each correction of a topic or URL once, with the first notification that it affects. */
export class CorrectionReporter {
  readonly #reported = new Set<string>();

  /** Adds unreported `corrections` to the warnings of a successful result. */
  report(result: SendResult, corrections: readonly string[]): SendResult {
    if (result.kind !== 'sent') return result;
    const unreported = corrections.filter((correction) => !this.#reported.has(correction));
    for (const correction of unreported)
      if (this.#reported.size < MAX_REPORTED) this.#reported.add(correction);
    if (unreported.length === 0) return result;
    const warning = { code: 'other', detail: unreported.join('; ') } as const;
    return { ...result, warnings: [warning, ...(result.warnings ?? [])] };
  }
}
