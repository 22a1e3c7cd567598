import { describe, expect, it } from '@jest/globals';
import { type Templating, uniformTexts } from '../templating.ts';
import { aNotification } from '../testing/notifications.ts';
import { receiverDeps, SAMPLES } from '../testing/samples.ts';
import { ScriptedSender } from '../testing/scripted-sender.ts';
import { failingTemplating } from '../testing/templating.ts';

/** The plain-text fallback that is used after a template error. */
const plain = uniformTexts({
  isPlain: true,
  // Required templates succeed here, and render as empty.
  required: (template) => template.replaceAll(/\{\{.*?\}\}/g, ''),
  message: () => 'a template failed\n- Down\n- Up',
  htmlMessage: () => '<pre>a template failed</pre>',
  detail: (template, text = '') => (template.includes('{{') ? text : template),
});
const templating: Templating = {
  ...failingTemplating,
  render: (_notification, build) => build(plain),
};

/** All receivers that use templates. */
const samples = [...SAMPLES].filter(([kind]) => !['webhook', 'incidentio'].includes(kind));

describe.each(samples)('the plain-text fallback of %s', (_kind, sample) => {
  it('reports the error and contains no unrendered template', async () => {
    const reply = sample.reply?.body ?? '{}';
    const sender = new ScriptedSender(...Array.from({ length: 5 }, () => reply));
    const deps = { ...receiverDeps({}, templating), createHttpSender: () => sender };
    const notifier = sample.build('https://service.example', deps);
    const { signal } = new AbortController();
    expect(await notifier.notify(aNotification(), signal)).toMatchObject({ kind: 'sent' });
    const notified = sender.requests.map(({ url, body }) => url + body).join('\n');
    expect(notified).toMatch(/a[ +]template[ +]failed/);
    expect(notified).not.toContain('{{');
    expect(notified).not.toContain('%7B%7B');
  });

  it('fails permanently without a request if the fallback fails too', async () => {
    const sender = new ScriptedSender();
    const deps = { ...receiverDeps({}, failingTemplating), createHttpSender: () => sender };
    const notifier = sample.build('https://service.example', deps);
    const result = await notifier.notify(aNotification(), new AbortController().signal);
    const message = 'template: x:1:2: it failed';
    expect(result).toEqual({ kind: 'failed', retry: false, reason: 'other', message });
    expect(sender.requests).toEqual([]);
  });
});

it('keeps a Jira summary on one line', async () => {
  const sender = new ScriptedSender('{"issues":[]}', '{}');
  const deps = { ...receiverDeps({}, templating), createHttpSender: () => sender };
  const notifier = SAMPLES.get('jira')?.build('https://service.example', deps);
  await notifier?.notify(aNotification(), new AbortController().signal);
  expect(JSON.parse(sender.requests[1]?.body ?? '')).toMatchObject({
    fields: { summary: '[FIRING] Down' },
  });
});
