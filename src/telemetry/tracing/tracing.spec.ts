import { expect, it } from '@jest/globals';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import type { TracingConfig } from './schema.ts';
import { inSpan, NO_SPAN, type Span } from './tracer.ts';
import { type OpenTracer, Tracing } from './tracing.ts';

/** Records tracers being opened and closed, and spans starting and failing. */
class Notes {
  readonly lines: string[] = [];

  readonly open = ({ endpoint }: TracingConfig): Promise<OpenTracer> => {
    if (endpoint === 'bad') return Promise.reject(new Error('no such certificate'));
    this.lines.push(`open ${endpoint}`);
    const span: Span = {
      ...NO_SPAN,
      fail: (message) => this.lines.push(`fail ${message}`),
      end: () => this.lines.push('end'),
    };
    return Promise.resolve({
      start: ({ name }, work) => {
        this.lines.push(`${name} at ${endpoint}`);
        return work(span);
      },
      close: () => {
        this.lines.push(`close ${endpoint}`);
        return Promise.resolve();
      },
    });
  };
}

function config(endpoint: string): TracingConfig {
  return {
    clientType: 'grpc',
    endpoint,
    samplingFraction: 1,
    insecure: true,
    tls: undefined,
    headers: undefined,
    compression: undefined,
    timeoutMs: 0,
  };
}

const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const work = { name: 'work', kind: 'internal', attributes: {} } as const;

it('runs work without opening a tracer if tracing is not configured', async () => {
  const notes = new Notes();
  const tracing = new Tracing(notes.open, new MemoryLogger());
  tracing.apply(undefined);
  await settled();
  expect(await inSpan(tracing, work, () => Promise.resolve(7))).toBe(7);
  expect([tracing.isOn, notes.lines]).toEqual([false, []]);
});

it('opens the new tracer before closing the previous one, and ignores an invalid configuration', async () => {
  const notes = new Notes();
  const logger = new MemoryLogger();
  const tracing = new Tracing(notes.open, logger);
  tracing.apply(config('a'));
  tracing.apply(config('b'));
  tracing.apply(config('bad'));
  await settled();
  const failing = inSpan(tracing, work, () => Promise.reject(new Error('broken')));
  await expect(failing).rejects.toThrow('broken');
  await tracing.stop();
  expect(notes.lines).toEqual([
    'open a',
    'open b',
    'close a',
    'work at b',
    'fail broken',
    'end',
    'close b',
  ]);
  expect(logger.lines.map(({ fields }) => fields['err'])).toEqual(['no such certificate']);
});
