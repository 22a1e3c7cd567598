import { expect, it } from '@jest/globals';
import { redactFields } from './redact-fields.ts';

it.each([
  ['+15555550101', 'invalid number +1 (555) 555-0101', 'invalid number <field>'],
  ['a+b@example.org', '550 A+B@example.org unknown', '550 <field> unknown'],
  ['a@example.org', 'to=a%40example.org', 'to=<field>'],
  ['Ann <a@example.org>', '550 a@example.org unknown', '550 <field> unknown'],
  [
    'https://Ann.example.org/a',
    'DNS lookup of ann.example.org: timeout',
    'DNS lookup of <field>: timeout',
  ],
  ['http://[2001:db8::1]:81/a', 'ECONNREFUSED 2001:db8::1:81', 'ECONNREFUSED <field>:81'],
  ['http://con/a', 'con: connection refused', '<field>: connection refused'],
  ['40', '404: no extension 40', '404: no extension <field>'],
])('redacts the field %s in "%s"', (value, message, expected) => {
  expect(redactFields(message, new Map([['field', value]]))).toBe(expected);
});
