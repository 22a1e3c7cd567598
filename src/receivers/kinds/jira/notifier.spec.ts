import { describe, expect, it } from '@jest/globals';
import type { FlushedAlert, SendResult } from '../../../notify/notifier.ts';
import type { GivenSettings } from '../../kind-schema.ts';
import { configOf } from '../../testing/configs.ts';
import { aFlushedAlert, aNotification } from '../../testing/notifications.ts';
import { receiverDeps } from '../../testing/samples.ts';
import { type Scripted, ScriptedSender } from '../../testing/scripted-sender.ts';
import { jira } from './index.ts';
import { jiraSchema } from './schema.ts';

const BASE = { api_url: 'https://jira.example/rest/api/2', project: 'OPS', issue_type: 'Bug' };
const NO_ISSUES = '{"issues":[]}';
const NOTHING = [204, ''] as const;

function found(category: string): string {
  const status = { statusCategory: { key: category } };
  return JSON.stringify({ issues: [{ key: 'OPS-7', fields: { status } }] });
}

async function sendNotification(
  sender: ScriptedSender,
  settings: GivenSettings = {},
  status: FlushedAlert['status'] = 'firing',
): Promise<SendResult> {
  const deps = { ...receiverDeps(), createHttpSender: () => sender };
  const notifier = jira.build(configOf(jiraSchema, { ...BASE, ...settings }), deps);
  const notification = aNotification({ alerts: [aFlushedAlert(status)] });
  const result = await notifier.notify(notification, new AbortController().signal);
  expect(sender.remaining).toBe(0);
  return result;
}

function lines(sender: ScriptedSender): readonly string[] {
  return sender.requests.map(({ method, url }) => `${method} ${new URL(url).pathname}`);
}

describe('jira', () => {
  it.each<[string, string, FlushedAlert['status'], string | undefined]>([
    ['reopens a firing issue that is done', 'done', 'firing', '12'],
    ['keeps the issue of a firing group open', 'new', 'firing', undefined],
    ['closes the issue of a resolved group', 'new', 'resolved', '11'],
    ['keeps the issue of a resolved group closed', 'done', 'resolved', undefined],
  ])('%s', async (_name, category, status, id) => {
    const transitions = '{"transitions":[{"id":"11","name":"Close"},{"id":"12","name":"Open"}]}';
    const moving = id === undefined ? [] : [transitions, NOTHING];
    // A workflow may forbid edits of closed issues.
    const inOrder = <T>(update: T, transition: readonly T[]): readonly T[] =>
      status === 'firing' ? [...transition, update] : [update, ...transition];
    const sender = new ScriptedSender(found(category), ...inOrder<Scripted>(NOTHING, moving));
    const settings = { reopen_transition: 'Open', resolve_transition: 'Close' };
    expect(await sendNotification(sender, settings, status)).toMatchObject({ kind: 'sent' });
    const moved = ['GET', 'POST'].map((method) => `${method} /rest/api/2/issue/OPS-7/transitions`);
    expect(lines(sender)).toEqual([
      'POST /rest/api/2/search',
      ...inOrder('PUT /rest/api/2/issue/OPS-7', id === undefined ? [] : moved),
    ]);
    if (id !== undefined)
      expect(sender.requests.map(({ body }) => body)).toContain(`{"transition":{"id":"${id}"}}\n`);
  });

  it('reopens an issue once, although its update needs a correction', async () => {
    const transitions = '{"transitions":[{"id":"12","name":"Open"}]}';
    const sender = new ScriptedSender(found('done'), transitions, NOTHING, [400, '{}'], NOTHING);
    const settings = { reopen_transition: 'Open', priority: ' ' };
    expect(await sendNotification(sender, settings)).toMatchObject({ kind: 'sent' });
    expect(sender.requests.map(({ method }) => method).join()).toBe('POST,GET,POST,PUT,PUT');
  });

  it.each<[string, GivenSettings, string]>([
    ['auto elsewhere', {}, '/rest/api/2/search'],
    [
      'auto in the cloud',
      { api_url: 'https://x.atlassian.net/rest/api/2/' },
      '/rest/api/3/search/jql',
    ],
    ['the cloud', { api_type: 'cloud' }, '/rest/api/3/search/jql'],
    [
      'a data center',
      { api_type: 'datacenter', api_url: 'https://x.atlassian.net/rest/api/2' },
      '/rest/api/2/search',
    ],
  ])('uses the search endpoint for %s', async (_name, settings, path) => {
    const sender = new ScriptedSender(NO_ISSUES);
    expect(await sendNotification(sender, settings, 'resolved')).toEqual({ kind: 'sent' });
    expect(lines(sender)).toEqual([`POST ${path}`]);
  });

  it('wraps plain text in a document for API version 3', async () => {
    const sender = new ScriptedSender(NO_ISSUES, '{}');
    await sendNotification(sender, {
      api_url: 'https://jira.example/rest/api/3/',
      description: ' plain ',
    });
    const content = [{ type: 'paragraph', content: [{ type: 'text', text: 'plain' }] }];
    expect(JSON.parse(sender.requests[1]?.body ?? '')).toMatchObject({
      fields: { description: { version: 1, type: 'doc', content } },
    });
  });

  it('truncates the summary and description', async () => {
    const sender = new ScriptedSender(NO_ISSUES, '{}');
    await sendNotification(sender, { summary: 's'.repeat(300), description: 'd'.repeat(40_000) });
    const { fields } = JSON.parse(sender.requests[1]?.body ?? '') as {
      readonly fields: Readonly<Record<string, string>>;
    };
    expect(fields['summary']).toBe(`${'s'.repeat(254)}…`);
    expect(fields['description']).toHaveLength(32_767);
  });

  it.each<[string, readonly Scripted[], boolean, string]>([
    [
      'a rejected search',
      [[400, 'bad jql']],
      false,
      'failed to look up existing issues: unexpected status code 400: bad jql',
    ],
    [
      'too many requests',
      [NO_ISSUES, [429, '']],
      true,
      'failed to create the issue: unexpected status code 429',
    ],
    [
      'a search without a response',
      [new Error('broken')],
      true,
      'failed to look up existing issues: broken',
    ],
    [
      'a response that is not JSON',
      ['<html>'],
      false,
      'failed to look up existing issues: invalid response: expected a JSON object',
    ],
    [
      'an unknown transition',
      [found('done'), '{"transitions":[]}'],
      false,
      "can't find transition Open for issue OPS-7",
    ],
  ])('fails on %s', async (_name, responses, retry, message) => {
    const result = await sendNotification(new ScriptedSender(...responses), {
      reopen_transition: 'Open',
    });
    expect(result).toMatchObject({ kind: 'failed', retry, message });
  });
});
