import { describe, expect, it } from '@jest/globals';
import { contentOf } from '../../src/go/http-client/http-sender.ts';
import { ntfy } from '../../src/receivers/kinds/ntfy/testing/service.ts';
import { json } from '../../src/receivers/testing/service.ts';
import { alerts } from './alerts.ts';
import { CASES, type ServiceCase } from './cases.ts';
import { Lab } from './lab.ts';

const NAME = 'KubePodCrashLooping';
const TEMPLATE = 'as written';
const FLUSH_MS = 300_000;
const SLACK_APP = { app_token: 'xoxb-1', app_url: 'http://service.test/api/chat.postMessage' };

function caseOf(kind: string, settings: object = {}): ServiceCase {
  const base = CASES.findLast((each) => each.kind === kind);
  if (base === undefined) throw new Error(`${kind} has no setup`);
  return { ...base, item: { ...base.item, ...settings } };
}

/** The service responds with `error` to the requests that `fails` selects. */
function labOf(
  each: ServiceCase,
  error: object = {},
  fails: (body: string, afterMs: number) => boolean = () => false,
): { lab: Lab; requests: { body: string; afterMs: number }[] } {
  const lab = new Lab(each);
  const startMs = lab.clock.now();
  const requests: { body: string; afterMs: number }[] = [];
  lab.fault = (request, respond) => {
    const body = contentOf(request.body).bytes.toString();
    const afterMs = lab.clock.now() - startMs;
    requests.push({ body, afterMs });
    return Promise.resolve(fails(body, afterMs) ? json(200, error) : respond());
  };
  return { lab, requests };
}

describe.each([
  ['dingtalk', { message: TEMPLATE }, { errcode: 777_777, errmsg: 'new' }],
  ['feishu', { message: TEMPLATE }, { code: 777_777, msg: 'new' }],
  ['wecom_robot', { message: TEMPLATE }, { errcode: 777_777, errmsg: 'new' }],
  ['slack', { text: TEMPLATE }, { ok: false, error: 'new_error' }],
])('an unknown error of %s', (kind, settings, error) => {
  it('is retried with the template', async () => {
    const { lab, requests } = labOf(caseOf(kind, settings), error, (_, afterMs) => afterMs < 5000);
    await lab.notify(alerts(1, lab.clock.now()));
    expect(requests.map(({ afterMs }) => afterMs)).toEqual([0, 10_000]);
    expect(lab.service.shown).toMatchObject([{ text: expect.stringContaining(TEMPLATE) }]);
  });

  it('leads to the essential message if it recurs', async () => {
    const { lab } = labOf(caseOf(kind, settings), error, (body) => body.includes(TEMPLATE));
    const report = await lab.notify(alerts(1, lab.clock.now()));
    expect(report.integrations).toMatchObject([{ kind: 'sent', attempts: 2 }]);
    expect(lab.service.shown).toMatchObject([{ text: expect.stringContaining(NAME) }]);
  });

  it('causes few requests if it lasts', async () => {
    const { lab, requests } = labOf(caseOf(kind, settings), error, () => true);
    await lab.notify(alerts(1, lab.clock.now()), { forMs: FLUSH_MS + 10_000 });
    expect(requests.length).toBeLessThan(20);
    expect(requests.filter(({ body }) => !body.includes(TEMPLATE)).length).toBeLessThan(3);
  });
});

describe('an unknown error of a message with a mention', () => {
  const MENTION = '13800000000';
  const each = caseOf('dingtalk', { message: TEMPLATE, at_mobiles: [MENTION] });
  const error = { errcode: 777_777, errmsg: 'new' };

  it('keeps the mention if it ends soon', async () => {
    let count = 0;
    const { lab, requests } = labOf(each, error, () => ++count <= 3);
    await lab.notify(alerts(1, lab.clock.now()));
    expect(requests.map(({ body }) => body.includes(MENTION))).toEqual([true, true, true, true]);
  });

  it('omits the mention in the next flush', async () => {
    const { lab } = labOf(each, error, (body) => body.includes(MENTION));
    const firing = alerts(1, lab.clock.now());
    await lab.notify(firing, { forMs: FLUSH_MS + 10_000 });
    expect(lab.service.shown).toEqual([]);
    await lab.notify(firing);
    expect(lab.service.shown).toMatchObject([{ text: expect.stringContaining(NAME) }]);
  });
});

it.each([
  ['dingtalk', { errcode: 660026, errmsg: '' }],
  ['dingtalk', { errcode: 777_777, errmsg: 'sending too many messages per minute' }],
  ['feishu', { code: 11233, msg: '' }],
  ['feishu', { code: 11247, msg: '' }],
])('%s: pauses after %j, and keeps the template', async (kind, error) => {
  const each = caseOf(kind, { message: TEMPLATE });
  const { lab, requests } = labOf(each, error, (_, afterMs) => afterMs < 30_000);
  await lab.notify(alerts(1, lab.clock.now()), { forMs: FLUSH_MS });
  expect(requests.filter(({ body }) => !body.includes(TEMPLATE))).toEqual([]);
  expect(lab.service.shown).toHaveLength(1);
});

it.each([
  ['dingtalk', { errcode: 300005, errmsg: 'token is not exist' }],
  ['dingtalk', { errcode: 90030, errmsg: 'quota' }],
  ['feishu', { code: 19021, msg: 'sign match fail' }],
  ['wecom_robot', { errcode: 93000, errmsg: 'invalid webhook url' }],
  ['slack', { ok: false, error: 'invalid_auth' }],
])('%s: makes one request per flush after %j', async (kind, error) => {
  const { lab, requests } = labOf(caseOf(kind), error, () => true);
  await lab.notify(alerts(1, lab.clock.now()), { forMs: FLUSH_MS });
  expect(requests).toHaveLength(1);
});

it("does not retry an adapter's own code at a robot's path", async () => {
  const each = caseOf('webhook', { url: 'http://service.test/robot/send' });
  const { lab, requests } = labOf(each, { errcode: 20_000 }, () => true);
  await lab.notify(alerts(1, lab.clock.now()), { forMs: FLUSH_MS });
  expect(requests).toHaveLength(1);
});

describe('a chat that rejects the essential message', () => {
  const CARD = { message_type: 'interactive', message: 'Down <at id=unknown></at>' };

  it.each<[string, string, object, object]>([
    ['feishu', 'an unknown user', CARD, {}],
    ['wecom_robot', 'an unknown user', { mentioned_list: ['unknown'] }, {}],
    ['dingtalk', 'a mention of everyone', { access_token: 'restricted', at_all: true }, {}],
    ['dingtalk', 'a link', {}, { ack_url: 'https://unsafe.test/ack/0f' }],
  ])('gets the alerts from %s despite %s', async (kind, _, settings, routeLabels) => {
    const { lab } = labOf(caseOf(kind, settings));
    const report = await lab.notify(alerts(2, lab.clock.now()), { routeLabels });
    const warnings = [{ detail: expect.stringContaining('without mentions and links') }];
    expect(report.integrations).toMatchObject([{ kind: 'sent', attempts: 1, warnings }]);
    expect(lab.service.shown).toMatchObject([{ text: expect.stringContaining(NAME) }]);
  });

  it('gets every group of a digest', async () => {
    const { lab } = labOf(caseOf('feishu', CARD));
    const groups = Array.from({ length: 200 }, (_, i) => `Group${i}x`);
    await lab.notifyOfMany(groups, 120_000);
    const text = lab.service.shown.map((each) => each.text).join();
    expect(lab.service.shown.length).toBeLessThan(groups.length);
    expect(groups.filter((group) => !text.includes(group))).toEqual([]);
  });
});

it('slack: sends the essential message to a channel that forbids images', async () => {
  const settings = { ...SLACK_APP, channel: '#no-images', image_url: 'https://graphs.test/a' };
  const { lab } = labOf(caseOf('slack', settings));
  const report = await lab.notify(alerts(1, lab.clock.now()));
  expect(report.integrations).toMatchObject([{ kind: 'sent', attempts: 1 }]);
});

it('ntfy: stays below the rate that gets an address banned after the daily quota', async () => {
  const { lab, requests } = labOf({ ...caseOf('ntfy'), service: (nowMs) => ntfy(nowMs, 0) });
  await lab.notifyOfMany(['A', 'B', 'C'], FLUSH_MS);
  expect(requests.filter(({ afterMs }) => afterMs > 0).length).toBeLessThan(10);
});
