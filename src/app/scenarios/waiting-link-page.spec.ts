// The page behind an acknowledgement link, on a server that waits for the data directory.
import { expect, it } from '@jest/globals';
import type { FastifyReply } from 'fastify';
import type { Caller } from '../../api/access/caller.ts';
import { AckController } from '../../api/ack/ack.controller.ts';
import { Secret } from '../../base/secret.ts';
import { stub } from '../../base/testing/stub.ts';
import { AckLinks } from '../../on-call/acknowledgements/links.ts';
import { Engine } from '../testing/engine.ts';

const CALLER = stub<Caller>({ identity: undefined, address: undefined, author: (name) => name });
const main = `{ route: { receiver: team }, receivers: [{ name: team }] }`;

it('reports the status of alerts that the server lacks as unknown, until the takeover', async () => {
  const owner = await Engine.start({ main, extensions: '' }, '2026-03-02T02:00:00Z');
  owner.fire('A');
  await owner.until('02:01:00');
  const waiting = await owner.overlap();
  const links = waiting.app.get(AckLinks);
  links.replace([new Secret('key')]);
  const token = links.urlOf('{}:{}', waiting.clock.now())?.split('/').at(-1) ?? '';
  const controller = waiting.app.get(AckController);
  const statuses: number[] = [];
  const reply = {
    raw: { hasHeader: () => true },
    code: (status: number) => statuses.push(status),
  } as unknown as FastifyReply;
  const show = (): Promise<Buffer> =>
    waiting.settle(controller.show(token, {}, CALLER, undefined, 'en', reply));

  expect(String(await show())).toContain('Alert status unknown');
  const form = `by=ann&seen=${waiting.clock.now()}&alert=0123456789abcdef`;
  const page = await waiting.settle(controller.acknowledge(token, {}, form, CALLER, 'en', reply));
  expect(String(page)).not.toContain('have resolved');
  expect(statuses).toEqual([503]);

  owner.kill();
  await waiting.until('02:02:00');
  expect(String(await show())).toContain('1 alert firing');
});
