import { describe, expect, it } from '@jest/globals';
import { callIdOf, statusUrlOf } from './call-id.ts';

describe('statusUrlOf', () => {
  const callOf = (token: string, line: string): { callId: string; suffix: string } => {
    const { url, callId } = statusUrlOf(`https://tocsin.example/ack/${token}`, line);
    return { callId, suffix: new URL(url).searchParams.get('call') ?? '' };
  };

  it('reports on a separate call for each line', () => {
    const { callId, suffix } = callOf('token', 'mobile');
    expect(callIdOf('token', suffix)).toBe(callId);
    expect(callOf('token', 'landline').callId).not.toBe(callId);
  });

  it('has no suffix that the line alone determines', () => {
    expect(callOf('token', 'mobile').suffix).not.toBe(callOf('other', 'mobile').suffix);
  });
});
