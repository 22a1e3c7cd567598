import { describe, expect, it, jest } from '@jest/globals';
import { Logger } from '../../base/logger.ts';
import { finish } from '../../base/time-slices.ts';
import { formatExplanation } from '../../cli/commands/explain.ts';
import { ExplainService } from '../../explain/explain.service.ts';
import { ReceiverMonitor } from '../../generation/receiver-monitor.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { stopApplication } from '../lifecycle.ts';
import { Engine } from '../testing/engine.ts';

const MAIN = `
global: { smtp_smarthost: 'mail:25', smtp_from: a@example.org }
route: { receiver: team, group_wait: 5s, group_interval: 10s }
receivers: [{ name: team, email_configs: [{ to: b@example.org }] }]
`;

/** The attempt starts at 02:00:05, outlives its flush, and gets a response at 02:00:50. */
async function hangingUntil(time: string): Promise<Engine> {
  const engine = await Engine.start({ main: MAIN, extensions: '' }, '2026-03-02T02:00:00Z', {
    history: (clock) => memoryHistory(clock),
  });
  engine.slowDown('team', 45_000);
  engine.fire('A');
  await engine.until(time);
  return engine;
}

async function explained(engine: Engine, alertname = 'A'): Promise<string> {
  const response = engine.app.get(ExplainService).explain({ labels: { alertname } });
  return formatExplanation(await engine.settle(response));
}

function attemptInHealth({ app }: Engine): number | undefined {
  return finish(app.get(ReceiverMonitor).receiverHealth())[0]?.attemptStartedAtMs;
}

describe('an email attempt that hangs', () => {
  it('is in progress in the verdict, the timeline, the group and its flushes', async () => {
    const text = await explained(await hangingUntil('02:00:20'));
    expect(text).toContain('Receiver team: being notified; email[0] attempt in progress since');
    expect(text).toContain('team/email[0] in progress: no response yet');
    expect(text).toContain('email[0]: never notified; attempt in progress since');
    expect(text).toContain('email[0] in progress (first notification)');
    expect(text).not.toContain('skipped');
  });

  it('is not in the timeline of an alert that it does not list', async () => {
    const engine = await hangingUntil('02:00:20');
    engine.fire('B');
    expect(await explained(engine, 'B')).not.toContain('no response yet');
  });

  it('is in receiver health after 3 seconds, until it ends', async () => {
    const engine = await hangingUntil('02:00:07');
    expect(attemptInHealth(engine)).toBeUndefined();
    await engine.until('02:00:20');
    expect(attemptInHealth(engine)).toBe(Date.parse('2026-03-02T02:00:05Z'));
    await engine.until('02:00:51');
    expect(attemptInHealth(engine)).toBeUndefined();
  });

  it('is named by a shutdown that waits for it, even after a reload', async () => {
    const engine = await hangingUntil('02:00:20');
    await engine.reload({ main: MAIN.replace('mail:25', 'corrected:25') });
    const info = jest.spyOn(engine.app.get(Logger), 'info');
    await Promise.all([stopApplication(engine.app), engine.clock.advance(60_000)]);
    const waits = info.mock.calls.filter(([message]) => message.startsWith('Shutdown'));
    info.mockRestore();
    expect(waits).toEqual([
      [
        'Shutdown is waiting for notifications in progress',
        { integrations: 'team/email[0]', timeout: '19s' },
      ],
    ]);
  });
});
