import { X509Certificate } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { fixture } from '../../receivers/testing/certificates.ts';
import { ClientContext, SecureContexts } from './secure-contexts.ts';
import { type Anchor, anchorsIn, trustIn } from './trust-anchors.ts';

const [ROOT, ISSUING] = anchorsIn(fixture('ca') + fixture('issuing-ca')) as [Anchor, Anchor];
const FROM_MS = Math.max(ROOT.validFromMs, ISSUING.validFromMs);
const TO_MS = FROM_MS + 1000;
const EXPIRING = { ...ISSUING, validFromMs: FROM_MS, validToMs: TO_MS };

describe('an intermediate CA that is a trust anchor', () => {
  it('is omitted once it has expired, unless it is the only anchor', () => {
    expect(trustIn([EXPIRING, ROOT], TO_MS).ca).toEqual([EXPIRING.pem, ROOT.pem]);
    expect(trustIn([EXPIRING, ROOT], TO_MS + 1).ca).toEqual([ROOT.pem]);
    expect(trustIn([EXPIRING], TO_MS + 1).ca).toEqual([EXPIRING.pem]);
  });

  it('causes a new TLS context when it expires', () => {
    const context = new ClientContext({}, [EXPIRING, ROOT]);
    const contexts = [FROM_MS, TO_MS, TO_MS + 1, TO_MS + 2].map((ms) => context.current(ms));
    expect(contexts.map((each) => contexts.indexOf(each))).toEqual([0, 0, 2, 2]);
  });

  it('vouches for a peer only during its validity period', () => {
    const { checkChain } = new ClientContext({}, [EXPIRING]);
    const peer = new X509Certificate(fixture('client-a')).toLegacyObject();
    const invalid = 'trusted CA certificate has expired or is not yet valid';
    const problems = [FROM_MS - 1, FROM_MS, TO_MS, TO_MS + 1].map((ms) => checkChain(peer, ms));
    expect(problems).toEqual([invalid, undefined, undefined, invalid]);
  });
});

it('parses a CA bundle once, however many other CAs and settings are in use', () => {
  const contexts = new SecureContexts();
  const ca = fixture('ca');
  const anchors = contexts.anchors(ca);
  for (let i = 0; i < 100; i++) {
    contexts.anchors(`CA ${i}`);
    contexts.get({ ca, sessionTimeout: i });
  }
  expect(anchors).toHaveLength(1);
  expect(contexts.anchors(ca)).toBe(anchors);
});
