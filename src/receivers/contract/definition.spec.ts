import { readdirSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { finish } from '../../base/time-slices.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { UTC } from '../../go/zones/location.ts';
import { TemplateLibrary } from '../../templates/template-library.ts';
import { DEFAULT_TEMPLATES, INTEGRATION_KINDS, RECEIVER_KINDS, RECEIVERS } from '../kinds.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';

const options = { clock: new ManualClock(0), localZone: () => UTC, externalUrl: '' };
const library = new TemplateLibrary(DEFAULT_TEMPLATES, [], options);
const samples = [aNotification(), aNotification({ alerts: [aFlushedAlert('resolved')] })];

it('registers every directory in kinds/', () => {
  const directories = readdirSync(new URL('../kinds', import.meta.url), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name.replaceAll('-', '_'));
  expect(RECEIVER_KINDS.toSorted()).toEqual(directories.toSorted());
});

it('sets isExtension on all types except the 18 of Alertmanager 0.34', () => {
  expect(INTEGRATION_KINDS).toEqual(RECEIVER_KINDS.slice(0, 18));
});

// A webhook has neither default templates nor default settings.
describe.each(RECEIVER_KINDS.filter((kind) => kind !== 'webhook'))(
  'the default templates of %s',
  (kind) => {
    const { templates = '', schema } = RECEIVERS[kind];
    const names = Array.from(templates.matchAll(/define "([^"]+)"/g), ([, name = '']) => name);

    it("do not override another type's templates", () => {
      const own = new RegExp(`^(${kind}\\.default\\.|__tocsin_${kind}_)`);
      expect(names.filter((name) => !own.test(name))).toEqual([]);
    });

    it('render for firing and resolved alerts, as do the default settings', () => {
      const calls = names
        .filter((name) => name.startsWith(kind))
        // PagerDuty's `instances` takes a list of alerts.
        .map((name) => `{{ template "${name}" ${name.endsWith('.instances') ? '.Alerts' : '.'} }}`);
      const settings = Object.values(schema.defaults).filter((value) => typeof value === 'string');
      const texts = [...calls, ...settings].map((text) => ({
        location: text,
        text,
        isHtml: false,
      }));
      expect(finish(library.check(texts, samples))).toEqual([]);
    });
  },
);
