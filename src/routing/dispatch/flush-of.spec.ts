import { expect, it } from '@jest/globals';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { stub } from '../../base/testing/stub.ts';
import type { Flush } from '../../notify/flush.ts';
import { runFlush } from './flush-of.ts';

it('reports a flush whose handler throws as failed, so that it is repeated', async () => {
  const flush = stub<Flush>({ groupKey: '{}:{}', nowMs: 1000 });
  const report = await runFlush(() => Promise.reject(new Error('bug')), flush, new MemoryLogger());
  expect(report).toMatchObject({ nowMs: 1000, success: false });
});
