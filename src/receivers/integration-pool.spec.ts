import { describe, expect, it } from '@jest/globals';
import type { Integration } from '../notify/notifier.ts';
import { IntegrationPool } from './integration-pool.ts';

function integrationPool(): {
  readonly integrationPool: IntegrationPool;
  readonly closed: string[];
} {
  const closed: string[] = [];
  const make = (receiver: string): readonly Integration[] => {
    if (receiver === 'broken') throw new Error('no certificate');
    const notify = async () => ({ kind: 'sent' }) as const;
    const notifier = { notify, close: async () => void closed.push(receiver) };
    return [{ name: 'webhook', type: 'webhook', index: 0, receiver, sendResolved: true, notifier }];
  };
  const used = make('used');
  const receivers = {
    has: (name: string) => name !== 'absent',
    inUse: (name: string) => (name === 'used' ? used : undefined),
    make,
  };
  return { integrationPool: new IntegrationPool(receivers), closed };
}

describe('integrations used for receiver tests', () => {
  it('stay open if running, and are closed if built for the test', async () => {
    const { integrationPool: all, closed } = integrationPool();
    const use = (name: string): Promise<string | undefined> | undefined =>
      all.use(name, async ([first]) => first?.receiver);
    expect([await use('used'), closed]).toEqual(['used', []]);
    expect([await use('spare'), closed]).toEqual(['spare', ['spare']]);
    expect(use('absent')).toBeUndefined();
    await expect(use('broken')).rejects.toThrow('no certificate');
  });

  it('are closed and released even if the test fails', async () => {
    const { integrationPool: all, closed } = integrationPool();
    await expect(all.use('spare', () => Promise.reject(new Error('x')))).rejects.toThrow('x');
    expect(closed).toEqual(['spare']);
    await all.idle();
  });

  it('can be aborted and awaited', async () => {
    const { integrationPool: all } = integrationPool();
    const order: string[] = [];
    const lent = all.use('used', async (_, signal) => {
      await new Promise((resolve) => signal.addEventListener('abort', resolve));
      order.push('back');
    });
    const idle = all.idle().then(() => order.push('idle'));
    order.push('waiting');
    all.abort();
    await Promise.all([lent, idle]);
    expect(order).toEqual(['waiting', 'back', 'idle']);
  });
});
