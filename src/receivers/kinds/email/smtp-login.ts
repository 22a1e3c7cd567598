import type SMTPConnection from 'nodemailer/lib/smtp-connection';
import { messageOf } from '../../../base/errors.ts';
import type { ReadText } from '../../../go/http-client/file-texts.ts';
import type { SmtpAuth } from './smtp-sender.ts';

type AuthHandler = SMTPConnection.CustomAuthenticationHandlers[string];

/** `secret` is the password, CRAM-MD5 secret or token, and is never empty. */
export interface Login {
  readonly method: 'CRAM-MD5' | 'PLAIN' | 'LOGIN' | 'XOAUTH2';
  readonly secret: string;
}

/**
 * The mechanisms in an EHLO response, in the server's order; undefined if it does not offer AUTH. Alertmanager reads
 * the last `AUTH` line and ignores the obsolete `AUTH=`, so that one counts only if it is the only way to log in.
 */
export function announcedMechanisms(ehlo: string): readonly string[] | undefined {
  const lines = ehlo.toUpperCase().split(/\r?\n/);
  const line =
    lines.findLast((each) => /^250[ -]AUTH( |$)/.test(each)) ??
    lines.find((each) => /^250[ -]AUTH=.*\b(PLAIN|LOGIN|CRAM-MD5|XOAUTH2)\b/.test(each));
  return line
    ?.slice('250 AUTH'.length)
    .split(/[\s=]+/)
    .filter((name) => name !== '');
}

export interface LoginDeps {
  readonly readText: ReadText;
  /** Supplies an XOAUTH2 token, if OAuth2 is configured. */
  readonly token: (() => Promise<string>) | undefined;
  readonly isEncrypted: boolean;
}

/**
 * Prefers XOAUTH2 if configured, then the server's first mechanism that has credentials. Source: `auth` in
 * Alertmanager's email integration.
 * @throws Error that lists what each mechanism lacks
 */
export async function chooseLogin(
  mechanisms: readonly string[],
  auth: SmtpAuth,
  { readText, token, isEncrypted }: LoginDeps,
): Promise<Login> {
  const problems: string[] = [];
  if (token !== undefined) {
    if (mechanisms.includes('XOAUTH2')) return { method: 'XOAUTH2', secret: await token() };
    problems.push('the server does not support XOAUTH2');
  }
  for (const method of mechanisms) {
    if (method !== 'CRAM-MD5' && method !== 'PLAIN' && method !== 'LOGIN') {
      problems.push(`unknown auth mechanism: ${method}`);
      continue;
    }
    try {
      const secret = await secretFor(method, auth, readText);
      if (secret !== '') return { method, secret };
      const what = method === 'CRAM-MD5' ? 'secret' : 'password';
      problems.push(`missing ${what} for ${method} auth mechanism`);
    } catch (error) {
      problems.push(messageOf(error));
    }
  }
  if (problems.length === 0) problems.push('the server offers no auth mechanism');
  // Exchange offers only NTLM and GSSAPI until STARTTLS.
  if (!isEncrypted && !mechanisms.includes('PLAIN') && !mechanisms.includes('LOGIN'))
    problems.push('set require_tls: true, because many servers offer LOGIN only after STARTTLS');
  throw new Error(problems.join('; '));
}

/** As in Alertmanager, a password file is trimmed but a secret file is not. */
async function secretFor(
  method: Exclude<Login['method'], 'XOAUTH2'>,
  { password, passwordFile, secret, secretFile }: SmtpAuth,
  readText: ReadText,
): Promise<string> {
  if (method === 'CRAM-MD5') {
    return secretFile === undefined ? (secret?.reveal() ?? '') : readFile(secretFile, readText);
  }
  if (passwordFile === undefined) return password?.reveal() ?? '';
  return (await readFile(passwordFile, readText)).trim();
}

async function readFile(path: string, readText: ReadText): Promise<string> {
  try {
    return await readText(path);
  } catch (error) {
    throw new Error(`could not read ${path}: ${messageOf(error)}`, { cause: error });
  }
}

/** PLAIN with an authorization identity, which nodemailer's handler omits. */
export function plainHandler(auth: SmtpAuth, password: string): AuthHandler {
  return async (context) => {
    const { status } = await context.sendCommand(`AUTH PLAIN ${plainResponse(auth, password)}`);
    if (status !== 235) throw new Error('refused');
  };
}

/**
 * XOAUTH2. Before rejecting a token, the server sends a JSON explanation and waits for an empty line. Source: Gmail's
 * "OAuth 2.0 Mechanism". Exchange Online requests the token with an empty 334 instead.
 */
export function tokenHandler({ username }: SmtpAuth, token: string): AuthHandler {
  return async (context) => {
    const response = tokenResponse(username, token);
    let reply = await context.sendCommand(`AUTH XOAUTH2 ${response}`);
    let challenge = challengeIn(reply);
    if (challenge === '') {
      reply = await context.sendCommand(response);
      challenge = challengeIn(reply);
    }
    if (challenge !== undefined) reply = await context.sendCommand('');
    if (reply.status === 235) return;
    const reason = Buffer.from(challenge ?? '', 'base64').toString('utf8');
    throw Object.assign(new Error('refused'), { reason });
  };
}

/** The payload of a 334 response. */
function challengeIn({ response }: { readonly response: string }): string | undefined {
  return /^334(?: (.*))?$/.exec(response.trim())?.[1] ?? (/^334/.test(response) ? '' : undefined);
}

/** Every encoding in which `secret` is sent, for redacting responses that echo it. */
export function secretForms(auth: SmtpAuth, secret: string): readonly string[] {
  const responses = [plainResponse(auth, secret), tokenResponse(auth.username, secret)];
  return [...responses, base64(secret), secret];
}

function tokenResponse(username: string, token: string): string {
  return base64(`user=${username}\x01auth=Bearer ${token}\x01\x01`);
}

function plainResponse({ identity, username }: SmtpAuth, password: string): string {
  return base64(`${identity}\0${username}\0${password}`);
}

function base64(text: string): string {
  return Buffer.from(text, 'utf8').toString('base64');
}
