import { expect, it } from '@jest/globals';
import type { ExecutionContext } from '@nestjs/common';
import { TakeoverGuard } from './takeover.guard.ts';

it.each([
  ['a change claims', 'POST', { role: 'responder' }, 1],
  ['opening a link claims', 'GET', { role: 'public', access: 'link' }, 1],
  ['a read does not claim', 'GET', { role: 'viewer' }, 0],
  ['a probe does not claim', 'GET', { role: 'public', access: 'probe' }, 0],
  ['a reload does not claim', 'POST', { role: 'reloader' }, 0],
])('%s the data directory', async (_, method, endpoint, expectedClaims) => {
  let claims = 0;
  const claimDirectory = (): Promise<number> => Promise.resolve(++claims);
  const guard = new TakeoverGuard({ isWaitingForLock: true, claimDirectory });
  const request = { method, routeOptions: { config: { endpoint } } };
  const context = { switchToHttp: () => ({ getRequest: () => request }) };
  expect(await guard.canActivate(context as unknown as ExecutionContext)).toBe(true);
  expect(claims).toBe(expectedClaims);
});
