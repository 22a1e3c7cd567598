import { expect, it } from '@jest/globals';
import { hasPublicHostName } from './twilio.ts';

it('takes only a name in a public domain for reachable', () => {
  const hosts = ['monitor1:9093', '10.0.0.5', '[::1]', 'tocsin.monitoring.svc', 'a.example.org'];
  expect(hosts.filter((host) => hasPublicHostName(`http://${host}/`))).toEqual(['a.example.org']);
});
