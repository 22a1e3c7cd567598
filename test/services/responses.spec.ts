import { expect, it } from '@jest/globals';
import { json, plain } from '../../src/receivers/testing/service.ts';
import { alerts } from './alerts.ts';
import { CASES, type ServiceCase } from './cases.ts';
import { Lab } from './lab.ts';

const HTTP_CASES = CASES.filter(
  ({ kind }, i) => kind !== 'email' && CASES.findIndex((each) => each.kind === kind) === i,
);

function caseOf(kind: string): ServiceCase {
  const found = CASES.find((each) => each.kind === kind);
  if (found === undefined) throw new Error(`no case for ${kind}`);
  return found;
}

it.each(HTTP_CASES)('$kind: a failing group does not delay another', async (each) => {
  const lab = new Lab(each);
  lab.fault = () => Promise.resolve(plain(500, 'oops', { 'retry-after': '60' }));
  await lab.notifyOfMany(['Broken'], 100);
  lab.fault = (_request, respond) => Promise.resolve(respond());
  await lab.notifyOfMany(['Healthy'], 100);
  expect(lab.service.shown.map(({ text }) => text)).toEqual([expect.stringContaining('Healthy')]);
});

it.each(HTTP_CASES)('$kind: redacts an echoed acknowledgement link', async (each) => {
  const token = '0123456789abcdef'.repeat(4).slice(0, 56);
  const ack_url = `https://tocsin.example/ack/${token}`;
  const echo = [ack_url, encodeURIComponent(ack_url), ack_url.replaceAll('/', '\\/')].join(' ');
  const lab = new Lab(each);
  lab.fault = () => Promise.resolve(plain(422, echo));
  const group = alerts(1, lab.clock.now());
  const report = await lab.notify(group, { routeLabels: { ack_url }, forMs: 300_000 });
  const [outcome] = report.integrations;
  const message = outcome?.kind === 'failed' ? outcome.message : '';
  expect(message).toContain('422');
  expect(message + JSON.stringify(lab.logger.lines)).not.toContain(token);
});

it.each([
  ['feishu', 400, { code: 9499, msg: 'too many request' }, 'sent'],
  ['feishu', 200, { code: 9499, msg: 'too many request' }, 'sent'],
  ['feishu', 400, { code: 99991400, msg: 'request trigger frequency limit' }, 'sent'],
  ['feishu', 400, { code: 9499, msg: 'Bad Request' }, 'failed'],
  ['dingtalk', 400, { errcode: 130101, errmsg: 'send too fast' }, 'sent'],
  ['wecom_robot', 403, { errcode: 45009, errmsg: 'api freq out of limit' }, 'sent'],
])('%s: after %i %j the notification ends as %s', async (kind, status, body, outcome) => {
  const lab = new Lab(caseOf(kind));
  // Every request of the first attempt fails, including a corrected one.
  const startMs = lab.clock.now();
  lab.fault = (_request, respond) =>
    Promise.resolve(lab.clock.now() === startMs ? json(status, body) : respond());
  const report = await lab.notify(alerts(1, lab.clock.now()), { forMs: 120_000 });
  expect(report.integrations).toMatchObject([{ kind: outcome }]);
});

it.each([
  ['feishu', { code: null, StatusCode: 0 }, 'sent'],
  ['feishu', { code: '', StatusCode: 19001 }, 'failed'],
  ['rocketchat', { success: null, ok: true }, 'sent'],
  ['rocketchat', { success: false, error: null }, 'failed'],
  ['telegram', { ok: null, success: true }, 'sent'],
  ['telegram', { ok: false, error_code: null, description: null, parameters: null }, 'failed'],
  ['dingtalk', { errcode: 0, errmsg: null }, 'sent'],
  ['dingtalk', { errcode: 310000, errmsg: '' }, 'failed'],
])('%s: treats the empty fields of %j as absent, and ends as %s', async (kind, body, outcome) => {
  const lab = new Lab(caseOf(kind));
  lab.fault = () => Promise.resolve(json(200, body));
  const report = await lab.notify(alerts(1, lab.clock.now()), { forMs: 300_000 });
  expect(report.integrations).toMatchObject([{ kind: outcome }]);
});

it.each([
  ['links', `<a href="http://prometheus.test/graph?g0.expr=${'x'.repeat(700)}">Graph</a>`, 12],
  ['markup', '<b></b>'.repeat(100), 40],
])('telegram: sends a large group with long %s in one request', async (_name, html, listed) => {
  const base = caseOf('telegram');
  const message = `{{ range .Alerts }}<i>alert</i> ${html}\n{{ end }}`;
  const lab = new Lab({ ...base, item: { ...base.item, message } });
  const bodies: unknown[] = [];
  lab.fault = ({ body }, respond) => {
    bodies.push(body);
    return Promise.resolve(respond());
  };
  const report = await lab.notify(alerts(50, lab.clock.now()));
  expect(report.integrations).toMatchObject([{ kind: 'sent' }]);
  expect(bodies).toEqual([expect.stringContaining('"parse_mode":"HTML"')]);
  const text = lab.service.shown[0]?.text ?? '';
  expect(text.match(/^alert /gm)?.length).toBeGreaterThanOrEqual(listed);
  expect(text).toMatch(/\d+ more/);
});

it('discord: shortens a large Chinese group to the undocumented limit in bytes', async () => {
  const base = caseOf('discord');
  const message = `{{ range .Alerts }}${'磁盘已满'.repeat(50)}\n{{ end }}`;
  const lab = new Lab({ ...base, item: { ...base.item, message } });
  const report = await lab.notify(alerts(50, lab.clock.now()), { forMs: 300_000 });
  expect(report.integrations).toMatchObject([{ kind: 'sent' }]);
  expect(lab.service.shown[0]?.text).toMatch(/\d+ more/);
});

it('pushover: waits five seconds before it repeats a failed request', async () => {
  const lab = new Lab(caseOf('pushover'));
  const times: number[] = [];
  lab.fault = (_request, respond) =>
    Promise.resolve(times.push(lab.clock.monotonic()) === 1 ? plain(500, 'oops') : respond());
  await lab.notify(alerts(1, lab.clock.now()));
  expect(times).toEqual([0, 5000]);
});

it('msteams: a gateway that echoes an alert about an HTTP error has accepted it', async () => {
  const lab = new Lab(caseOf('msteams'));
  const echo = { text: 'Microsoft Teams endpoint returned HTTP error 503' };
  lab.fault = () => Promise.resolve(json(200, echo));
  const report = await lab.notify(alerts(1, lab.clock.now()), { forMs: 120_000 });
  expect(report.integrations).toMatchObject([{ kind: 'sent' }]);
});

it.each(['slack', 'telegram', 'rocketchat', 'wechat', 'dingtalk', 'feishu', 'wecom_robot'])(
  '%s: a login page with status 200 is not a delivery',
  async (kind) => {
    const lab = new Lab(caseOf(kind));
    lab.fault = ({ url }, respond) =>
      Promise.resolve(url.includes('gettoken') ? respond() : plain(200, '<html>Sign in'));
    const report = await lab.notify(alerts(1, lab.clock.now()), { forMs: 300_000 });
    expect(report.integrations).toMatchObject([{ kind: 'failed' }]);
  },
);

it.each([
  ['feishu', '{"Extra":null,"StatusCode":0,"StatusMessage":"success"}', 'sent'],
  ['feishu', '{"StatusCode":19001,"StatusMessage":"invalid token"}', 'failed'],
  ['feishu', '{"StatusCode":0,"code":19021,"msg":"sign match fail"}', 'failed'],
  ['slack', 'null', 'failed'],
  ['rocketchat', 'null', 'failed'],
  ['wechat', 'null', 'sent'],
  ['slack', '{"OK":true}', 'sent'],
  ['slack', '{"OK":false,"Error":"channel_not_found"}', 'failed'],
  ['telegram', '{"Ok":true}', 'sent'],
  ['rocketchat', '{"Success":true}', 'sent'],
  ['wechat', '{"ErrCode":81013,"ErrMsg":"invalid user"}', 'failed'],
])('%s: the response %s ends as %s, without a retry', async (kind, body, outcome) => {
  const lab = new Lab(caseOf(kind));
  let requests = 0;
  lab.fault = ({ url }, respond) => {
    if (url.includes('gettoken')) return Promise.resolve(respond());
    requests++;
    return Promise.resolve(plain(200, body, { 'content-type': 'application/json' }));
  };
  const report = await lab.notify(alerts(1, lab.clock.now()), { forMs: 120_000 });
  expect([report.integrations[0]?.kind, requests]).toEqual([outcome, 1]);
});
