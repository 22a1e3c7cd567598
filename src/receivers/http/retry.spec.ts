import { describe, expect, it } from '@jest/globals';
import { HttpError } from '../../go/http-client/http-sender.ts';
import { finalFailure, resultOfError, resultOfStatus } from './retry.ts';

describe('the outcome of an attempt', () => {
  it('is unknown after a gateway error', () => {
    const unknown = [500, 502, 503, 504].filter(
      (status) => 'isOutcomeUnknown' in resultOfStatus({ status, details: '' }),
    );
    expect(unknown).toEqual([502, 504]);
  });

  it('is unknown only if the request may have been written', () => {
    const { signal } = new AbortController();
    const codes = ['ECONNREFUSED', 'ENOTFOUND', 'CERT_HAS_EXPIRED', 'ECONNRESET', 'http_aborted'];
    const unknown = codes.filter(
      (code) => 'isOutcomeUnknown' in resultOfError(new HttpError(code, ''), signal),
    );
    expect(unknown).toEqual(['ECONNRESET', 'http_aborted']);
  });
});

describe('resultOfStatus', () => {
  it.each([
    [199, false, 'other'],
    [300, false, 'other'],
    [304, false, 'other'],
    [399, false, 'other'],
    [400, false, 'clientError'],
    [401, false, 'authError'],
    [403, false, 'authError'],
    [404, false, 'clientError'],
    [429, true, 'rateLimited'],
    [499, false, 'clientError'],
    [500, true, 'serverError'],
    [503, true, 'serverError'],
    [599, true, 'serverError'],
  ])('for %i has retry %p and reason %s', (status, retry, reason) => {
    expect(resultOfStatus({ status, details: 'why' })).toEqual({
      kind: 'failed',
      retry,
      reason,
      message: `unexpected status code ${status}: why`,
      ...(status === 400 && { isContentRejected: true }),
    });
  });

  it.each([200, 202, 204, 299])('for %i is success', (status) => {
    expect(resultOfStatus({ status, details: '' })).toEqual({ kind: 'sent' });
  });

  it('retries the additional codes of an integration', () => {
    expect(resultOfStatus({ status: 429, details: '' }, [429])).toMatchObject({
      retry: true,
      message: 'unexpected status code 429',
    });
  });

  it('truncates a long response', () => {
    const result = resultOfStatus({ status: 400, details: 'x'.repeat(1_000_000) });
    expect(JSON.stringify(result).length).toBeLessThan(3000);
  });
});

describe('resultOfError', () => {
  function abortedBy(name: string): AbortSignal {
    return AbortSignal.abort(Object.assign(new Error('why'), { name }));
  }

  it.each([
    ['nobody', new AbortController().signal, 'other'],
    ['a deadline', abortedBy('FlushDeadline'), 'contextDeadlineExceeded'],
    ['a timeout', abortedBy('TimeoutError'), 'contextDeadlineExceeded'],
    ['a stop', abortedBy('AbortError'), 'contextCanceled'],
  ])('is retryable, with the matching reason, if %s ended it', (_who, signal, reason) => {
    const error = new Error('broken');
    expect(resultOfError(error, signal)).toEqual({
      kind: 'failed',
      retry: true,
      ...(signal.aborted && { isOutcomeUnknown: true }),
      reason,
      message: 'broken',
    });
  });
});

it('supports permanent failures', () => {
  expect(finalFailure('no')).toEqual({
    kind: 'failed',
    retry: false,
    reason: 'other',
    message: 'no',
  });
});
