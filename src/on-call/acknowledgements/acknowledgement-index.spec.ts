import { expect, it } from '@jest/globals';
import { LabelSet } from '../../labels/label-set.ts';
import { AcknowledgementIndex } from './acknowledgement-index.ts';

it('keeps an alert when another with the same lower half of the fingerprint is deleted', () => {
  const labels = LabelSet.of({ alertname: 'DiskFull' });
  const other = `00000000${labels.fingerprint.slice(8)}`;
  const index = new AcknowledgementIndex();
  index.add(labels.fingerprint, 'first');
  index.add(labels.fingerprint, 'second');
  index.add(other, 'third');
  index.delete(other, 'third');
  index.delete(other, 'third');
  index.delete(labels.fingerprint, 'first');
  expect(index.mayHave(labels)).toBe(true);
  expect([...index.get(labels.fingerprint)]).toEqual(['second']);
  index.delete(labels.fingerprint, 'second');
  expect(index.mayHave(labels)).toBe(false);
});
