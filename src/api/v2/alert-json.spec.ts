import { describe, expect, it } from '@jest/globals';
import { anyCharacter, fc } from '../../base/testing/properties.ts';
import type { Alert } from '../../alerts/alert.ts';
import { Pairs } from '../../labels/pairs.ts';
import { goJson, goJsonString } from '../../base/encoding/go-json.ts';
import { LabelSet } from '../../labels/label-set.ts';
import { AlertJson } from './alert-json.ts';

const alertWith = (labels: Record<string, string>, annotations: Record<string, string>): Alert => ({
  labels: LabelSet.of(labels),
  annotations: Pairs.of(annotations),
  startsAtMs: 0,
  startsAtDetail: { nanos: 1, offsetMinutes: 60 },
  endsAtMs: 1500,
  endsAtDetail: undefined,
  updatedAtMs: 1000,
  generatorUrl: annotations['a'] ?? '',
  timeout: false,
});

describe('a serialized alert', () => {
  const texts = fc.dictionary(
    fc.constantFrom('a', 'b'),
    fc.string({ unit: anyCharacter, maxLength: 5 }),
    {
      noNullPrototype: true,
    },
  );

  it('matches a plain reference implementation', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(texts, texts, fc.array(fc.string({ unit: anyCharacter, maxLength: 3 })))),
        (list) => {
          const json = new AlertJson();
          let expected = '';
          for (const [labels, annotations, names] of list) {
            const alert = alertWith(labels, annotations);
            const status = { silencedBy: names, inhibitedBy: [] };
            json.alert(alert, status, names, []);
            json.alert(alert, status, names, []);
            expected += plainly(alert, names).repeat(2);
          }
          expect(json.part().toString('utf8')).toBe(expected);
        },
      ),
    );
  });
});

function plainly(alert: Alert, names: readonly string[]): string {
  const list = (texts: readonly string[]): string => texts.map(goJsonString).join();
  const { labels, annotations, generatorUrl } = alert;
  const state = names.length === 0 ? 'active' : 'suppressed';
  return `{"annotations":${goJson(new Map(annotations.entries()))},"endsAt":"1970-01-01T00:00:01.500Z","fingerprint":"${labels.fingerprint}","receivers":[${names.map((name) => `{"name":${goJsonString(name)}}`).join()}],"startsAt":"1970-01-01T01:00:00.000+01:00","status":{"inhibitedBy":[],"mutedBy":[],"silencedBy":[${list(names)}],"state":"${state}"},"updatedAt":"1970-01-01T00:00:01.000Z"${generatorUrl === '' ? '' : `,"generatorURL":${goJsonString(generatorUrl)}`},"labels":${goJson(new Map(labels.entries()))}}`;
}
