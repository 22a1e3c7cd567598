import { describe, expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { DEFAULT_HTTP_CONFIG } from '../../../go/http-client/config/schema.ts';
import type { GivenSettings } from '../../kind-schema.ts';
import { configOf } from '../../testing/configs.ts';
import { ntfySchema } from './schema.ts';

const VALID = { url: new Secret('https://ntfy.test'), topic: new Secret('on-call') };

function problems(changes: GivenSettings): readonly string[] {
  const found: string[] = [];
  ntfySchema.check?.({ ...VALID, ...changes }, (message) => found.push(message));
  return found;
}

describe('an ntfy entry', () => {
  it('may use templates for the topic and the priority', () => {
    expect(problems({ topic: new Secret('a-{{ .Status }}'), priority: '{{ 5 }}' })).toEqual([]);
  });

  it.each<[GivenSettings, string]>([
    [{ url: undefined }, 'missing url'],
    [{ topic: undefined }, 'one of topic or topic_file'],
    [{ topic: new Secret('值班') }, 'invalid topic'],
    [{ url: new Secret('https://ntfy.test/on-call/') }, 'without the topic'],
    [{ priority: '6' }, 'invalid priority "6"'],
  ])('is rejected with %j', (changes, message) => {
    expect(problems(changes)).toEqual([expect.stringContaining(message)]);
  });

  it('is rejected with both a token and other credentials', () => {
    const http = { ...DEFAULT_HTTP_CONFIG, authorization: { type: 'Bearer' } };
    expect(() => configOf(ntfySchema, { ...VALID, token_file: '/token' }, http)).toThrow(
      'at most one of token',
    );
  });
});
