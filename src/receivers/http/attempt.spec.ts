import { expect, it } from '@jest/globals';
import { ScriptedSender } from '../testing/scripted-sender.ts';
import { attempt, unrecognizedResponse } from './attempt.ts';

const SECRET = 'k3y/"a&b"';
const { signal } = new AbortController();
const request = { url: 'https://service.example', body: '', signal, secrets: [SECRET] };

it.each([
  ['JSON', String.raw`k3y\/\"a\u0026b\"`],
  ['percent', encodeURIComponent(SECRET)],
  ['HTML', 'k3y/&quot;a&amp;b&quot;'],
])('redacts a %s-escaped secret in a response', async (_escaping, echo) => {
  const sender = new ScriptedSender([400, `invalid key ${echo}`]);
  expect(await attempt(sender, request)).toMatchObject({
    message: 'unexpected status code 400: invalid key <redacted>',
  });
});

it('redacts a warning before it truncates it', async () => {
  const sender = new ScriptedSender(SECRET.repeat(1000));
  const result = await attempt(sender, {
    ...request,
    interpret: ({ body }) => ({
      kind: 'sent',
      warnings: [{ code: 'unrecognized_response', detail: body }],
    }),
  });
  expect(result).toMatchObject({
    warnings: [{ code: 'unrecognized_response', detail: expect.stringMatching(/^[<>a-z]+…$/) }],
  });
});

it.each([
  ['', 'sent'],
  ['OK\n', 'sent'],
  ['{"ok":true}', 'sent'],
  ['{"success":true}', 'sent'],
  ['{"result":"success","msg":""}', 'sent'],
  ['<!doctype html><title>Sign in</title>', 'failed'],
  ['invalid_payload', 'failed'],
  ['{"success":false}', 'failed'],
  ['{"errcode":40008}', 'failed'],
])('the unrecognized response %j counts as %s', (body, kind) => {
  expect(unrecognizedResponse(body, { retry: false }).kind).toBe(kind);
});
