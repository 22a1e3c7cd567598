import { expect, it } from '@jest/globals';
import { ApiError } from './http.ts';
import { settleEach } from './settle-each.ts';

const ITEMS = Array.from({ length: 20 }, (_, index) => index);

it('continues after a rejected request, and keeps the order', async () => {
  const error = new ApiError(409, 'not firing');
  const results = await settleEach(ITEMS, (item) =>
    item === 1 ? Promise.reject(error) : Promise.resolve(item),
  );
  expect(results).toEqual(ITEMS.map((item) => (item === 1 ? error : item)));
});

it('makes no more requests once the server is unreachable', async () => {
  const error = new ApiError(0, 'no response');
  const requested: number[] = [];
  const results = await settleEach(ITEMS, (item) => {
    requested.push(item);
    return Promise.reject(error);
  });
  expect(results).toEqual(ITEMS.map(() => error));
  expect(requested).toEqual([0, 1, 2, 3]);
});
