// A second client changes each kind of object through the API, while its list or its form is open in the browser.
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { HOUR_MS } from '../../src/base/duration.ts';
import { AccessFiles } from '../support/access.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

const START_MS = Math.floor(Date.now() / HOUR_MS) * HOUR_MS;
const CHANGED = 'Someone changed this while the form was open.';

jest.setTimeout(60_000);
const browser = new TestBrowser();
const files = new AccessFiles(`
schedules:
  - { name: ops, location: UTC, rotations: [{ start: '2024-01-01T00:00', every: 1w, members: [ada] }, { start: '2099-01-01T00:00', every: 1w, members: [ada, bob, carol] }] }
`);
let world: World;
let page: Page;

beforeAll(async () => {
  world = await World.start({ flags: [`--config.extensions=${files.directory}/extensions.yml`] });
  await open('#/settings');
  await page.getByLabel('Your name on silences').fill('grace');
}, 60_000);

afterEach(() => page.close());

afterAll(async () => {
  await browser.close();
  await world.stop();
  files.remove();
});

async function open(hash: string): Promise<void> {
  ({ page } = await browser.open(world.at(hash)));
}

async function api<Result>(method: string, path: string, body?: object): Promise<Result> {
  const json = { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
  const { status, text } = await httpRequest(world.at(`api/${path}`), {
    method,
    ...(body && json),
  });
  if (status >= 300) throw new Error(`${method} ${path}: ${status} ${text}`);
  return JSON.parse(text || 'null') as Result;
}

function inHours(hours: number): string {
  return new Date(START_MS + hours * HOUR_MS).toISOString();
}

function row(text: string): Locator {
  return page.locator('[data-key]', { hasText: text });
}

function button(scope: Locator | Page, name: string): Locator {
  return scope.getByRole('button', { name });
}

/** Points at `target`, and returns a function that clicks the same place without aiming again. */
async function pointAt(target: Locator): Promise<() => Promise<void>> {
  await target.hover();
  return async () => {
    await page.mouse.down();
    await page.mouse.up();
  };
}

/** Refetches without moving the mouse, and waits until the list holds back a change. */
async function refreshHeldList(): Promise<void> {
  await page.locator('.dot-button').dispatchEvent('click');
  await button(page, 'List paused').waitFor();
}

describe('a silence', () => {
  interface Silence {
    readonly id: string;
    readonly endsAt: string;
    readonly comment: string;
    readonly status: { readonly state: string };
  }

  const stored = (id: string): Promise<Silence> => api('GET', `v2/silence/${id}`);
  const endOf = async (id: string): Promise<number> => Date.parse((await stored(id)).endsAt);
  const expire = (id: string): Promise<void> => api('DELETE', `v2/silence/${id}`);
  const active = async (job: string): Promise<readonly string[]> =>
    (await api<Silence[]>('GET', `v2/silences?filter=job%3D${job}`))
      .filter(({ status }) => status.state === 'active')
      .map(({ comment }) => comment);

  async function update(id: string, changes: Partial<Silence>): Promise<void> {
    await api('POST', 'v2/silences', { ...(await stored(id)), ...changes });
  }

  async function editComment(id: string): Promise<void> {
    await open(`#/silences/${id}/edit`);
    await page.getByLabel('Comment').fill('mine');
  }

  it('stays under the pointer while it is extended and others come and go, and the extension can be undone', async () => {
    const job = 'extend';
    const above = await world.silence({ job }, { comment: 'above', hours: 1 });
    const mine = await world.silence({ job }, { comment: 'mine', hours: 2 });
    const below = await world.silence({ job }, { comment: 'below', hours: 2.5 });
    const [mineEnd, belowEnd] = [await endOf(mine), await endOf(below)];
    await open('#/silences?filter={job="extend"}');
    const click = await pointAt(button(row('mine'), '+1h'));
    await expire(above);
    for (const hours of [0.5, 0.7]) await world.silence({ job }, { comment: 'new', hours });
    await refreshHeldList();
    await row('above').and(page.locator('[data-gone]')).waitFor();
    for (const hours of [1, 2, 3]) {
      await click();
      await eventually(async () => (await endOf(mine)) === mineEnd + hours * HOUR_MS, 'extended');
    }
    expect(await endOf(below)).toBe(belowEnd);
    await button(page.locator('.toast', { hasText: /^Extended to .*mine/ }), 'Undo').click();
    await page.getByText(/^The end is .* again/).waitFor();
    expect(await endOf(mine)).toBe(mineEnd);
  });

  it('is not revived by +1h', async () => {
    const id = await world.silence({ job: 'stale' });
    await open('#/silences?filter={job="stale"}');
    const click = await pointAt(button(page, '+1h'));
    await page.route('**/v1/silences?*filter=*', () => undefined);
    await expire(id);
    await click();
    await page.getByText('Not changed, because the silence has expired').waitFor();
    expect(await active('stale')).toEqual([]);
  });

  it("keeps a colleague's extension when its comment is saved", async () => {
    const id = await world.silence({ job: 'merge' });
    await editComment(id);
    await update(id, { endsAt: inHours(9) });
    await page.keyboard.press('Control+Enter');
    await page.getByText('Silence updated').waitFor();
    expect(await stored(id)).toMatchObject({ comment: 'mine', endsAt: inHours(9) });
  });

  it("asks before it overwrites a colleague's comment", async () => {
    const id = await world.silence({ job: 'conflict' });
    await editComment(id);
    await update(id, { comment: 'theirs' });
    await page.keyboard.press('Control+Enter');
    await page.locator('.question', { hasText: 'theirs' }).getByText(CHANGED).waitFor();
    expect(await active('conflict')).toEqual(['theirs']);
    await button(page, 'Continue anyway').click();
    await button(page, 'Save').click();
    await page.getByText('Silence updated').waitFor();
    expect(await active('conflict')).toEqual(['mine']);
  });

  it('asks before it is recreated, if it expired while its form was open', async () => {
    const id = await world.silence({ job: 'expired' });
    await editComment(id);
    await expire(id);
    await page.keyboard.press('Control+Enter');
    await button(page, 'Continue as a new silence').click();
    expect(await active('expired')).toEqual([]);
    await page.locator('button[type=submit]').click();
    await page.getByText('Silence created').waitFor();
    expect(await active('expired')).toEqual(['mine']);
  });

  it('is expired only if the confirmation listed it', async () => {
    const job = 'bulk';
    for (const comment of ['first', 'second']) await world.silence({ job }, { comment });
    await open('#/silences?filter={job="bulk"}');
    await page.getByLabel('Select: first').check();
    await button(page, 'Select all').click();
    await button(page, 'Expire 2 selected').click();
    await world.silence({ job }, { comment: 'late' });
    await page.locator('.dot-button').dispatchEvent('click');
    await row('late').or(button(page, 'List paused')).waitFor();
    await page.keyboard.press('Enter');
    await page.getByText('2 silences expired').waitFor();
    expect(await active(job)).toEqual(['late']);
  });
});

describe('an acknowledgement', () => {
  interface Acknowledgement {
    readonly id: string;
    readonly by: string;
    readonly page: readonly { readonly labels: Readonly<Record<string, string>> }[];
  }

  const PATH = 'ext/v1/acknowledgements';

  async function stored(alertname: string): Promise<Acknowledgement | undefined> {
    const { acknowledgements } = await api<{ acknowledgements: Acknowledgement[] }>('GET', PATH);
    return acknowledgements.find((each) => each.page[0]?.labels['alertname'] === alertname);
  }

  async function create(alertname: string): Promise<string> {
    await world.post([{ labels: { alertname } }]);
    await world.acknowledge(alertname);
    return `${PATH}/${(await stored(alertname))?.id}`;
  }

  const takeOver = (path: string): Promise<void> =>
    api('POST', `${path}/updates`, { by: 'bob', takeOver: true });

  it('stays under the pointer when an earlier one is withdrawn', async () => {
    const above = await create('Above');
    await create('Mine');
    await create('Below');
    await open('#/acknowledgements');
    const click = await pointAt(button(row('Mine'), 'Withdraw'));
    await api('DELETE', above);
    await refreshHeldList();
    await click();
    await page.getByText('Acknowledgement withdrawn: Mine').waitFor();
    expect([await stored('Mine'), await stored('Below')]).toMatchObject([undefined, { by: 'ada' }]);
  });

  it('asks before it is taken from a new owner', async () => {
    const path = await create('Handover');
    await open('#/acknowledgements');
    await button(row('Handover'), 'Take over or extend').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Note').fill('mine');
    await takeOver(path);
    await button(dialog, 'Take over').click();
    await dialog.locator('.question', { hasText: 'Acknowledged by bob' }).waitFor();
    expect(await stored('Handover')).toMatchObject({ by: 'bob' });
    await button(dialog, 'Continue anyway').click();
    await button(dialog, 'Take over').click();
    await page.getByText('Acknowledgement taken over: Handover').waitFor();
    expect(await stored('Handover')).toMatchObject({ by: 'grace' });
  });

  it('keeps its form open with the reason, if it was withdrawn', async () => {
    const path = await create('Withdrawn');
    await open('#/acknowledgements');
    await button(row('Withdrawn'), 'Take over or extend').click();
    await page.getByLabel('Note (optional)').fill('mine');
    await api('DELETE', path);
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').getByText('This acknowledgement has ended').waitFor();
    expect(await page.getByLabel('Note (optional)').inputValue()).toBe('mine');
    expect(await stored('Withdrawn')).toBeUndefined();
  });

  it('does not replace one that a colleague created while the form was open', async () => {
    await world.post([{ labels: { alertname: 'Race' } }]);
    await open('#/alerts?filter=alertname%3DRace');
    await page.locator('[data-acknowledge]').first().click();
    await page.getByRole('dialog').getByRole('listitem').waitFor();
    await world.acknowledge('Race', { by: 'bob' });
    await page.keyboard.press('Enter');
    await page.locator('.question', { hasText: 'Acknowledged by bob' }).waitFor();
    expect(await stored('Race')).toMatchObject({ by: 'bob' });
  });
});

describe('an override', () => {
  interface Override {
    readonly id: string;
    readonly comment: string;
  }

  const PATH = 'ext/v1/schedules/ops/overrides';

  /** The comment defaults to the ID, so that the row can be found. */
  function put(id: string, day: number, changes: object = {}): Promise<void> {
    const period = { startsAt: inHours(day * 24), endsAt: inHours(day * 24 + 2) };
    const body = { member: 'bob', ...period, createdBy: 'bob', comment: id, ...changes };
    return api('PUT', `${PATH}/${id}`, body);
  }

  async function stored(comment: string): Promise<Override | undefined> {
    type Schedules = { schedules: { overrides: Override[] }[] };
    const { schedules } = await api<Schedules>('GET', 'ext/v1/schedules');
    return schedules[0]?.overrides.find((each) => each.comment === comment);
  }

  const override = (text: string): Locator =>
    page.locator('.schedule-overrides [data-key]', { hasText: text });

  async function editComment(id: string, comment: string): Promise<void> {
    await open('#/on-call?view=list');
    await button(override(id), 'Edit').click();
    await page.locator('.change-preview').waitFor();
    await page.getByLabel('Comment').fill(comment);
  }

  it('stays under the pointer when the overrides and shifts above it change', async () => {
    await put('dentist', 3);
    await put('concert', 4);
    await open('#/on-call?view=list');
    await page.locator('.schedule-shifts').waitFor();
    const click = await pointAt(button(override('dentist'), 'Delete'));
    await put('earlier', 1, { member: 'carol' });
    await refreshHeldList();
    await click();
    await page.locator('.change-preview li').first().waitFor();
    await page.keyboard.press('Enter');
    await page.locator('.toast-good').waitFor();
    const left = await Promise.all(['earlier', 'dentist', 'concert'].map(stored));
    expect(left.map((each) => each?.id)).toEqual(['earlier', undefined, 'concert']);
  });

  it("keeps a colleague's new member and end when its comment is saved", async () => {
    await put('training', 5);
    await editComment('training', 'training in Lisbon');
    const theirs = { member: 'carol', endsAt: inHours(5 * 24 + 6) };
    await put('training', 5, theirs);
    await page.keyboard.press('Control+Enter');
    await page.getByText('Override saved').waitFor();
    expect(await stored('training in Lisbon')).toMatchObject({ id: 'training', ...theirs });
  });

  it('asks before it is recreated, if it was deleted while its form was open', async () => {
    await put('holiday', 6);
    await editComment('holiday', 'holiday in Porto');
    await api('DELETE', `${PATH}/holiday`);
    await page.keyboard.press('Control+Enter');
    await button(page, 'Continue as a new override').waitFor();
    expect(await stored('holiday in Porto')).toBeUndefined();
  });

  it('asks before it is deleted, if it has a new member', async () => {
    await put('wedding', 7);
    await open('#/on-call?view=list');
    await button(override('wedding'), 'Delete').click();
    await page.locator('.change-preview li').first().waitFor();
    await put('wedding', 7, { member: 'carol' });
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').getByText(CHANGED).waitFor();
    expect(await stored('wedding')).toBeDefined();
  });
});

describe('a maintenance window', () => {
  function put(name: string, day: number): Promise<void> {
    const period = { starts_at: inHours(day * 24), ends_at: inHours(day * 24 + 2) };
    return api('PUT', `ext/v1/silences/named/${name}`, { matchers: [`job="${name}"`], ...period });
  }

  it('stays under the pointer, and is the one that is skipped', async () => {
    await put('moving', 2);
    await open('#/planned');
    const click = await pointAt(button(row('moving'), 'Skip this one'));
    await put('backup', 1);
    await refreshHeldList();
    await click();
    await page.getByRole('dialog').getByText('moving').waitFor();
    await put('audit', 0.5);
    await page.keyboard.press('Enter');
    await row('moving').getByText('Skipped').waitFor();
    await page.mouse.move(0, 0);
    for (const name of ['audit', 'backup']) await button(row(name), 'Skip this one').waitFor();
  });
});

describe('an alert', () => {
  it('stays under the pointer when a more severe one fires', async () => {
    await world.post([{ labels: { job: 'row', alertname: 'Slow', severity: 'warning' } }]);
    await open('#/alerts?filter=job%3Drow');
    await row('Slow').first().hover();
    const click = await pointAt(page.getByRole('link', { name: 'Silence: Slow' }));
    await world.post([{ labels: { job: 'row', alertname: 'Down', severity: 'critical' } }]);
    await refreshHeldList();
    await click();
    await button(page, 'Edit: alertname="Slow"').waitFor();
  });
});
