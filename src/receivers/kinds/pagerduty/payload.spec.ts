import { expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { asRendered } from '../../http/corrector.ts';
import { configOf } from '../../testing/configs.ts';
import type { Fits } from '../../templating.ts';
import { aFlushedAlert, aNotification } from '../../testing/notifications.ts';
import { plainTexts } from '../../testing/templating.ts';
import { pagerdutyEvent } from './payload.ts';
import { pagerdutySchema } from './schema.ts';

it.each([
  ['that are a little too large', 600_000],
  ['that are too large to parse', 3_000_000],
])('details %s list as many alerts as fit', (_name, length) => {
  const long = JSON.stringify(['x'.repeat(length)]);
  const config = configOf(pagerdutySchema, {
    routing_key: new Secret('k'),
    details: { long: '{{ .Long }}', other: 'short' },
  });
  const notification = aNotification();
  const texts = {
    ...plainTexts(notification),
    detail: (text: string) => text.replace('{{ .Long }}', long),
    message: (text: string, fits: Fits = () => true) =>
      text === '{{ .Long }}' ? (fits(long) ? long : 'as many as fit') : text,
  };
  const readYaml = () => ({ tree: undefined, problems: ['no YAML'] });
  const { body } = pagerdutyEvent({
    config,
    notification,
    texts,
    key: 'k',
    readYaml,
    correct: asRendered,
  });
  const { payload } = JSON.parse(body) as { payload: { custom_details: Record<string, string> } };
  expect(payload.custom_details).toMatchObject({ long: 'as many as fit', other: 'short' });
});

it.each([
  ['warning', ['info', 'critical'], 'warning'],
  ['CRITICAL', ['info', 'critical'], 'critical'],
  ['none', ['info', 'critical'], 'critical'],
  ['', ['info', 'critical'], 'error'],
  ['minor', ['minor'], 'info'],
  ['严重', ['严重'], 'critical'],
  ['重要', ['重要'], 'error'],
  ['提示', ['提示'], 'error'],
])('the severity %p of the alerts %j is corrected to %s', (given, severities, sent) => {
  const alerts = severities.map((severity) =>
    aFlushedAlert('firing', { alertname: 'A', severity }),
  );
  const notification = aNotification({ alerts });
  const config = configOf(pagerdutySchema, { routing_key: new Secret('k'), severity: given });
  const readYaml = () => ({ tree: undefined, problems: ['no YAML'] });
  const texts = plainTexts(notification);
  const event = pagerdutyEvent({
    config,
    notification,
    texts,
    key: 'k',
    readYaml,
    correct: (_key, _rendered, valid) => valid,
  });
  expect(JSON.parse(event.body)).toMatchObject({ payload: { severity: sent } });
});
