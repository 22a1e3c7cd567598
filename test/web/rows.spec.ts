import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { Page } from 'playwright-core';
import { EXPORTER_TEXT, RULE_SET_ALERTS } from '../../src/labels/testing/rule-set-alerts.ts';
import { TestBrowser } from './browser.ts';
import { demoAlerts, demoConfig } from './demo-alerts.ts';
import { World } from './world.ts';

jest.setTimeout(30_000);
const browser = new TestBrowser();
let world: World;
/** The longest summary that is never truncated: 80 characters. */
const LONG = 'Die Zahlungsabwicklung für Großkunden antwortet seit 5 Minuten mit Fehlern (5xx)';

beforeAll(async () => {
  world = await World.start({ config: demoConfig });
  const [first, second, ...others] = demoAlerts(Date.now());
  if (first === undefined || second === undefined) throw new Error('the demo has no alerts');
  const summary = { ...first.annotations, summary: LONG };
  await world.post([
    { ...first, labels: { ...first.labels, alertname: 'Zahlungsausfall' }, annotations: summary },
    first,
    second,
    ...others,
  ]);
}, 60_000);

afterAll(async () => {
  await browser.close();
  await world.stop();
});

/** The texts in the list that are clipped. */
const cut = (page: Page, selector: string): Promise<readonly string[]> =>
  page
    .locator(selector)
    .evaluateAll((all) =>
      all
        .filter(
          (one) => one.scrollWidth > one.clientWidth + 1 || one.scrollHeight > one.clientHeight + 1,
        )
        .map(({ textContent }) => textContent),
    );

describe('alerts with the 13 labels of a real cluster', () => {
  it.each([
    ['on a desk', { width: 1280, height: 720 }, {}],
    ['on a phone', { width: 390, height: 932 }, { phone: true }],
  ] as const)('are read %s without a cut name, summary or value', async (_, size, looks) => {
    const { page } = await browser.open(world.at('#/alerts'), looks);
    await page.setViewportSize(size);
    await page.locator('.alert', { hasText: 'Zahlungsausfall' }).waitFor();
    expect(LONG).toHaveLength(80);
    expect(await page.locator('.alert-summary').count()).toBeGreaterThan(4);
    expect(await cut(page, '.alert-summary, .alert-name')).toEqual([]);
    await page.locator('.alert', { hasText: 'HighErrorRate' }).first().click();
    await page.locator('.cells', { hasText: 'payment-gateway-58b6d9c74f-hh9cn' }).waitFor();
    expect(await cut(page, '.cell')).toEqual([]);
    await page.close();
  });
});

describe('alerts of published rule sets', () => {
  it('have rows that name the broken object and not the exporter', async () => {
    await world.post(
      RULE_SET_ALERTS.map(({ labels, annotations }) => ({
        labels: { ...labels, origin: 'rules' },
        annotations,
      })),
    );
    const { page } = await browser.open(world.at('#/alerts?filter=origin%3Drules'));
    // The list renders only the rows in the viewport.
    await page.setViewportSize({ width: 1280, height: 3000 });
    await page
      .locator('.alert-text')
      .nth(RULE_SET_ALERTS.length - 1)
      .waitFor();
    const rows = await page.locator('.alert-text').allInnerTexts();
    const wrong = RULE_SET_ALERTS.filter(({ labels, object }) => {
      const row = rows.find((text) => text.startsWith(labels['alertname'] ?? '')) ?? '';
      return EXPORTER_TEXT.test(row) || !object.every((value) => row.includes(value));
    });
    expect(wrong).toEqual([]);
    await page.close();
  });
});
