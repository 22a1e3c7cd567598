import { connect, type Socket } from 'node:net';
import { expect } from '@jest/globals';
import type { SmtpConfig } from '../../src/receivers/kinds/email/smtp-sender.ts';
import { aMail, aMailSender } from '../../src/receivers/kinds/email/testing/senders.ts';
import { eventually } from '../support/eventually.ts';

const LIMIT_MS = 30_000;
const [VALID, UNKNOWN] = ['a@example.org', 'gone@example.org'];
const EMAILS = [
  { name: 'First', to: [VALID], rejected: [], connection: 1 },
  { name: 'Second', to: [VALID], rejected: [], connection: 1 },
  { name: 'Partial', to: [UNKNOWN, VALID], rejected: [UNKNOWN], connection: 1 },
  { name: 'AfterPartial', to: [VALID], rejected: [], connection: 2 },
  { name: 'Rejected', to: [UNKNOWN], rejected: [UNKNOWN], connection: 2 },
  { name: 'AfterRejected', to: [VALID], rejected: [], connection: 3 },
];

/**
 * Sends emails one after another, with one attempt each. Expects them to share a connection until a recipient is rejected,
 * and to arrive once. The sender's clock never advances, so it reuses connections without RSET.
 */
export async function expectDeliveryAroundRejections(
  port: number,
  config: Partial<SmtpConfig>,
  mailbox: () => Promise<readonly string[]>,
): Promise<void> {
  let connection = 0;
  const countingConnect = (host: string): Socket => {
    connection++;
    return connect({ host, port });
  };
  const sender = aMailSender(port, config, { connect: countingConnect });
  try {
    for (const email of EMAILS) {
      const { name, to } = email;
      const mail = aMail({ to, message: Buffer.from(`Subject: Pooled${name}\r\n\r\nbody\r\n`) });
      const { rejections } = await sender.send(mail, AbortSignal.timeout(LIMIT_MS));
      const rejected = rejections.map(({ address }) => address);
      expect({ name, to, rejected, connection }).toEqual(email);
    }
  } finally {
    await sender.close();
  }
  const expected = EMAILS.filter(({ to }) => to.includes(VALID)).map(({ name }) => name);
  const arrived = async (): Promise<string[]> =>
    (await mailbox()).flatMap((mail) => /^Subject: Pooled(\w+)/m.exec(mail)?.[1] ?? []);
  await eventually(async () => (await arrived()).length >= expected.length, 'all emails', LIMIT_MS);
  expect((await arrived()).sort()).toEqual(expected.sort());
}
