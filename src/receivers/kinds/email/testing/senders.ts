import { Secret } from '../../../../base/secret.ts';
import { tokensOf } from '../../../../go/http-client/create-http-sender.ts';
import type { OAuth2 } from '../../../../go/http-client/config/schema.ts';
import { fixture } from '../../../testing/certificates.ts';
import { senderDeps } from '../../../testing/senders.ts';
import { PooledSmtpSender, type SmtpSenderDeps } from '../pooled-smtp-sender.ts';
import type { Mail, SmtpAuth, SmtpConfig } from '../smtp-sender.ts';

/** Reaches the test SMTP server as in production: by host name, with STARTTLS and an intermediate CA. */
export function anSmtpConfig(port: number, changes: Partial<SmtpConfig> = {}): SmtpConfig {
  return {
    host: 'localhost',
    port: String(port),
    hello: 'localhost',
    implicitTls: false,
    requireTls: true,
    tls: { insecureSkipVerify: false, ca: fixture('ca') },
    auth: undefined,
    ...changes,
  };
}

export function aMailSender(
  port: number,
  changes: Partial<SmtpConfig> = {},
  deps: Partial<SmtpSenderDeps> = {},
): PooledSmtpSender {
  const http = senderDeps(deps);
  const overrides = { ...http, tokensOf: (each: OAuth2) => tokensOf(each, http), ...deps };
  return new PooledSmtpSender(anSmtpConfig(port, changes), overrides);
}

/** The credentials that the test SMTP server accepts. */
export function aLogin(changes: Partial<SmtpAuth> = {}): SmtpAuth {
  return {
    username: 'user',
    identity: '',
    password: new Secret('pass'),
    passwordFile: undefined,
    secret: undefined,
    secretFile: undefined,
    ...changes,
  };
}

export function aMail(changes: Partial<Mail> = {}): Mail {
  const message = Buffer.from('Subject: hi\r\n\r\nbody\r\n..two dots\r\n');
  return { from: 'am@example.org', to: ['a@example.org'], message, ...changes };
}
