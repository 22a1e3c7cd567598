import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { AccessFiles } from '../support/access.ts';
import { httpRequest } from '../support/http.ts';
import { TestBrowser } from './browser.ts';
import { World } from './world.ts';

jest.setTimeout(60_000);
const browser = new TestBrowser();
let world: World;

/** The first route is on line 5. */
function configWith(...routes: readonly string[]): string {
  const items = routes.map((route) => `    - ${route}\n`).join('');
  return `receivers: [{ name: team }]\nroute:\n  receiver: team\n  routes:\n${items}`;
}

const MISTAKEN = configWith(
  'matchers: [severity="critical"]',
  'matchers: [severity="critical", team="数据库"]',
  'match: { service: "<b>checkout</b>|payments-.*" }',
);

async function reload(config: string): Promise<void> {
  await world.server.writeConfig(config);
  expect((await httpRequest(`${world.server.url}/-/reload`, { method: 'POST' })).status).toBe(200);
}

beforeAll(async () => {
  world = await World.start({ config: () => MISTAKEN });
});

afterAll(async () => {
  await browser.close();
  await world.stop();
});

describe('configuration warnings on the Routes page', () => {
  it('have a location, code and remedy, and follow reloads', async () => {
    await reload(MISTAKEN);
    const { page, pageErrors } = await browser.open(world.at('#/routes'));
    const panel = page.locator('.config-warnings');
    await panel.getByText('2 configuration warnings').waitFor();
    const [unreachable, suspect] = await panel.getByRole('listitem').allInnerTexts();
    expect(unreachable).toMatch(
      /^Unreachable route\n.*\(line 5\).*continue: true.*\n.*alertmanager.yml, line 6 · route_unreachable$/,
    );
    expect(suspect).toContain('service=~"<b>checkout</b>|payments-.*"');

    await reload(configWith(...Array.from({ length: 104 }, () => '{}')));
    await page.reload();
    await panel.getByText('103 configuration warnings').click();
    await panel.getByText('3 more not shown').waitFor();

    await reload(configWith('{}'));
    await page.reload();
    await page.getByRole('region', { name: 'Route tree' }).waitFor();
    expect(await panel.count()).toBe(0);
    expect(pageErrors).toEqual([]);
    await page.close();
  });

  it('are also logged', () => {
    expect(world.server.program.output).toMatch(
      /level=WARN msg="route is unreachable.* code=route_unreachable location=\S+alertmanager.yml:6/,
    );
  });

  it('are in Chinese and fit a phone', async () => {
    await reload(MISTAKEN);
    const { page } = await browser.open(world.at('#/routes'), { language: 'zh-CN', phone: true });
    const panel = page.locator('.config-warnings');
    await panel.getByText('2 条配置警告').waitFor();
    expect(await panel.innerText()).toMatch(/路由不可达：请调整[^]*第 6 行/);
    expect(await panel.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
    await page.close();
  });
});

it('the Status page shows a secret file that is unreadable, and no other warning', async () => {
  const receiver = '{ name: team, webhook_configs: [{ url_file: /missing/url }] }';
  await reload(MISTAKEN.replace('{ name: team }', receiver));
  expect(world.server.program.output).toMatch(/level=WARN msg="cannot read \/missing\/url: ENOENT/);
  const { page } = await browser.open(world.at('#/status'));
  const panel = page.locator('.config-warnings');
  await panel.getByText('1 configuration warning').waitFor();
  expect(await panel.innerText()).toMatch(/Secret file is unreadable\n.*\/missing\/url/);
  await page.close();
});

it('advises an integration for a team that has none', async () => {
  const files = new AccessFiles(`
people: [{ name: alice }]
contact_methods: [{ name: call, webhook_configs: [{ url: 'http://127.0.0.1:1/' }] }]
receivers: [{ name: team, escalation: { steps: [{ by: call, to: alice }] } }]
`);
  const flags = [`--config.extensions=${files.directory}/extensions.yml`];
  const team = await World.start({ config: () => configWith('{}'), flags });
  try {
    const { page } = await browser.open(team.at('#/routes'), { language: 'zh-CN' });
    const warning = page.getByRole('listitem').filter({ hasText: 'undefined_name' });
    expect(await warning.innerText()).toMatch(/添加集成[^]*has no integrations/);
    await page.close();
  } finally {
    await team.stop();
    files.remove();
  }
});
