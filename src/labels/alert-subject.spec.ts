import { describe, expect, it } from '@jest/globals';
import {
  type AlertSubject,
  displayedLabels,
  summaryWithObject,
  subjectOf,
} from './alert-subject.ts';
import { Pairs } from './pairs.ts';

type Texts = Readonly<Record<string, string>>;

function subject(labels: Texts, annotations: Texts = {}): AlertSubject {
  return subjectOf({ labels: Pairs.of(labels), annotations: Pairs.of(annotations) });
}

const EXPORTER = {
  job: 'kube-state-metrics',
  instance: '10.0.0.4:8080',
  pod: 'kube-state-metrics-0',
};

describe('the object of an alert', () => {
  it('has its namespace and parts', () => {
    expect(subject({ namespace: 'shop', pod: 'api-0', container: 'proxy' }).qualifiedObject).toBe(
      'shop/api-0 (proxy)',
    );
  });

  it('comes from the exported labels if the scrape does not honor labels', () => {
    const labels = {
      ...EXPORTER,
      namespace: 'monitoring',
      exported_namespace: 'shop',
      exported_pod: 'api-0',
    };
    expect(subject(labels).qualifiedObject).toBe('shop/api-0');
  });

  it('is the exporter if no label names anything else', () => {
    expect(subject(EXPORTER).qualifiedObject).toBe('10.0.0.4:8080');
  });

  it("is not located in the exporter's namespace", () => {
    const labels = { ...EXPORTER, namespace: 'monitoring', node: 'worker-3' };
    expect(subject(labels).locationLabels).toEqual(['node']);
  });

  it('is displayed even if its labels exceed the limit', () => {
    const disk = subject({ cluster: 'eu', instance: 'a', device: 'sda', mountpoint: '/' });
    expect(displayedLabels(disk, () => true, 2)).toEqual(['instance', 'device', 'mountpoint']);
  });
});

describe('the headline of an alert', () => {
  const labels = Pairs.of({ node: 'db-1' });

  it.each([
    [
      'a summary that names the object',
      { summary: 'db-1 is down', description: 'Restart db-1' },
      'db-1 is down',
    ],
    [
      'a description that names the object',
      { summary: 'Down', description: 'db-1 is down' },
      'db-1 is down',
    ],
    [
      'the object before a generic summary',
      { summary: 'Down', description: 'See db-10' },
      'db-1: Down',
    ],
    [
      'no dump of all labels',
      { summary: 'Down', description: 'Down\n  LABELS = map[node:db-1]' },
      'db-1: Down',
    ],
    [
      'the whole text of a generic description',
      { description: 'Full\nVALUE: 97%\nDelete old files' },
      'db-1: Full\nVALUE: 97%\nDelete old files',
    ],
    ['the object if there are no annotations', {}, 'db-1'],
  ])('is %s', (_, annotations, expected) => {
    expect(summaryWithObject({ labels, annotations: Pairs.of(annotations) }, Pairs.empty)).toBe(
      expected,
    );
  });

  it('does not repeat the group labels', () => {
    expect(summaryWithObject({ labels, annotations: Pairs.of({ summary: 'Down' }) }, labels)).toBe(
      'Down',
    );
  });
});
