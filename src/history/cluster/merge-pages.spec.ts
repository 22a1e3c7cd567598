import { expect, it } from '@jest/globals';
import { idOrder, mergePages } from './merge-pages.ts';

it('lists a row once that replicas have restored from the same backup', () => {
  const [copied, own, other] = [
    { id: 1, action: 'reload' },
    { id: 2, action: 'silence created' },
    { id: 2, action: 'silence expired' },
  ];
  const pages = [
    { rows: [own, { ...copied, replica: 'a' }], next: undefined },
    { rows: [other, { ...copied, replica: 'b' }], next: undefined },
  ];
  expect(mergePages(pages, 10, idOrder()).rows).toMatchObject([own, other, copied]);
});
