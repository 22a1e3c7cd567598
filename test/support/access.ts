import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { OutgoingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { httpRequest, type HttpResponse } from './http.ts';

/** The bcrypt hash of `secret`. */
const HASH = '$2b$06$qPlNvhDv12A2PU6JGm8vnuczCTyQHl0cbeT2Vsz93Y73YOiDd6gaa';

/** The content of the file `NAME.key`. */
export function keyOf(name: string): string {
  return createHash('sha256').update(name).digest('hex');
}

export function bearer(name: string): Record<string, string> {
  return { authorization: `Bearer ${keyOf(name)}` };
}

export function basic(user: string, password = 'secret'): Record<string, string> {
  return { authorization: `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}` };
}

/** An extensions file, the `NAME.key` files that it names, and a web configuration with the user `emergency`. */
export class AccessFiles {
  readonly directory = mkdtempSync(join(tmpdir(), 'tocsin-access-'));
  readonly flags = [
    `--config.extensions=${join(this.directory, 'extensions.yml')}`,
    `--web.config.file=${join(this.directory, 'web.yml')}`,
  ];

  constructor(extensions: string) {
    this.writeExtensions(extensions);
    this.write('web.yml', `basic_auth_users: { emergency: ${HASH} }\n`);
  }

  writeExtensions(text: string): void {
    this.write('extensions.yml', text);
    for (const [file, name = ''] of text.matchAll(/([\w-]+)\.key\b/g))
      this.write(file, keyOf(name));
  }

  /** Returns the path. */
  write(name: string, text: string): string {
    const path = join(this.directory, name);
    writeFileSync(path, text);
    return path;
  }

  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}

export type ApiCall = (method: string, path: string, body?: unknown) => Promise<HttpResponse>;

/** Sends JSON requests with fixed credentials. */
export function clientOf(url: string, credentials: OutgoingHttpHeaders): ApiCall {
  return (method, path, body) =>
    httpRequest(url + path, {
      method,
      headers: {
        ...credentials,
        ...(body !== undefined && { 'content-type': 'application/json' }),
      },
      ...(body !== undefined && { body: Buffer.from(JSON.stringify(body)) }),
    });
}

export interface TestMatcher {
  readonly name: string;
  readonly operator: string;
  readonly value: string;
}

/** The body of `POST /api/v2/silences`, for one hour. */
export function silenceBody(matchers: readonly TestMatcher[], overrides: object = {}): object {
  return {
    matchers: matchers.map(({ name, operator, value }) => ({
      name,
      value,
      isRegex: operator.endsWith('~'),
      isEqual: operator.startsWith('='),
    })),
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'claimed',
    comment: 'maintenance',
    ...overrides,
  };
}
