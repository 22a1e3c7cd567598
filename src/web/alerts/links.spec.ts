import { expect, it } from '@jest/globals';
import type { AlertView } from '../../contract/alert-view.ts';
import { linksOf, sharedLinksOf } from './links.ts';

const alertWith = (annotations: Record<string, string>, generatorURL = ''): AlertView => ({
  fingerprint: '',
  labels: {},
  annotations,
  startsAt: '',
  generatorURL,
  receivers: [],
  muted: [],
});

const links = (annotations: Record<string, string>, generatorURL = ''): unknown =>
  linksOf(alertWith(annotations, generatorURL)).map(({ name, href }) => [name, href]);

it('turns link annotations into buttons named after the annotation', () => {
  expect(
    links(
      {
        summary: 'see https://a.example',
        runbook_url: 'https://r.example/x',
        runbook: 'See https://r.example/y.',
        'error-budget': 'https://b.example',
      },
      'https://p.example/graph',
    ),
  ).toEqual([
    ['Runbook', 'https://r.example/x'],
    ['Runbook', 'https://r.example/y'],
    ['Error budget', 'https://b.example'],
    [undefined, 'https://p.example/graph'],
  ]);
  expect(links({ runbook_url: 'javascript:alert(1)' }, 'javascript:alert(1)')).toEqual([]);
});

it('shares only the links that every alert has', () => {
  const alerts = ['a', 'a', 'b'].map((pod) =>
    alertWith({ runbook: 'https://r.example/', dashboard: `https://d.example/${pod}` }),
  );
  expect(sharedLinksOf(alerts)).toEqual([{ name: 'Runbook', href: 'https://r.example/' }]);
  expect(sharedLinksOf([])).toEqual([]);
});
