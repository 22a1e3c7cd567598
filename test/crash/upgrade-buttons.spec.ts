import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { startNtfy } from '../services/buttons/ntfy.ts';
import { clockAt } from '../support/clock-at.ts';
import { eventually } from '../support/eventually.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { buttonScenarioWith } from './previous-release/button-scenario.ts';
import { flagsOf, unpack } from './previous-release/fixture.ts';

it('a button that cea77c7a sent acknowledges its alerts after an upgrade', async () => {
  await using cleanup = new AsyncDisposableStack();
  const sink = cleanup.adopt(await WebhookSink.start(), (each) => each.close());
  const ntfy = cleanup.adopt(await startNtfy(), (each) => each.close());
  const root = await mkdtemp(join(tmpdir(), 'tocsin-upgrade-'));
  cleanup.defer(() => rm(root, { recursive: true, force: true }));
  const scenario = buttonScenarioWith(ntfy);
  const fixture = unpack('cea77c7a', 'sqlite', join(root, 'tocsin'));
  const server = await startServer({
    program: tocsinProgram(),
    config: scenario.config(sink.url('')),
    flags: flagsOf(scenario, sink.url(''), root),
    env: clockAt(fixture.killedAtMs),
    storage: root,
    readyMs: 90_000,
  });
  cleanup.defer(() => server.stop());

  ntfy.press(fixture.buttonToken ?? '');

  await eventually(() => ntfy.replies.length > 0, 'a reply', 60_000);
  expect(ntfy.replies).toEqual([expect.stringContaining('acknowledged 2 alerts (Pressed)')]);
}, 300_000);
