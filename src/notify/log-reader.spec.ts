import { describe, expect, it } from '@jest/globals';
import type { Flush } from './flush.ts';
import { integration, PipelineLab } from './testing/pipeline-lab.ts';

const cause = { from: 'chat', unless: 'acknowledged', afterMs: 60_000 } as const;
const atStep = (flush: Flush): Flush => ({
  ...flush,
  paging: { step: { cause, awaitsTurn: () => false }, restartedAtMs: () => -Infinity },
});

describe("after its alert has resolved, a step's call", () => {
  it.each([
    ['counts as a page if it rang', 'answered', true],
    ['does not count if it did not ring', 'failed', false],
  ] as const)('%s', async (_title, outcome, isPage) => {
    const lab = new PipelineLab();
    lab.calls = { outcomeOf: () => outcome, repeatAfterMs: () => Infinity };
    const phone = integration([{ kind: 'sent', callId: '1' }], {
      sendResolved: false,
      isCall: true,
    });
    const pipeline = lab.pipeline([phone]);
    const calledAtMs = lab.clock.now();
    await lab.handle(pipeline, atStep(lab.flush(lab.firing('1'))), 60_000);
    await lab.handle(pipeline, atStep(lab.flush(lab.resolved('1'))));
    const [entry] = pipeline.log.evidence('r', '{}:{}');
    expect(entry?.pagedAtMs()).toBe(isPage ? calledAtMs : -Infinity);
    expect(entry?.call).toBeUndefined();
  });
});
