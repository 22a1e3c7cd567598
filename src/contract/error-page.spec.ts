import { expect, it } from '@jest/globals';
import { withoutErrorPage } from './error-page.ts';

it.each([
  ['status 502: <html>\r\n<head><title>502 Bad Gateway</title></head>', 'status 502: Bad Gateway'],
  ['<html><body><h1>503 Service\n Unavailable</h1>No server', '503 Service Unavailable'],
  ['status 520: <!DOCTYPE html><html lang="en"><head><meta charse', 'status 520'],
  ['invalid key <redacted>: expected a < b', 'invalid key <redacted>: expected a < b'],
])('shows %j as %j', (error, shown) => {
  expect(withoutErrorPage(error)).toBe(shown);
});
