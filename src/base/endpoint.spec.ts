import { expect, it } from '@jest/globals';
import { splitHostPort } from './endpoint.ts';

it.each(['a:9094,b:9094', '[::1]:9094,[::2]:9094'])(
  'explains how to pass several addresses: %s',
  (list) => {
    expect(() => splitHostPort(list, (message) => new Error(message))).toThrow(
      'too many colons in address (expected one address without commas; repeat a flag that accepts several)',
    );
  },
);
