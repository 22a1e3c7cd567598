import { hash } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { headerText } from '../base/encoding/header-text.ts';
import { type Identity, namedIdentity } from './identity.ts';
import { ignoresBasicAuth } from './ignore-basic.ts';
import { networkFilter } from './networks.ts';
import type { ProxyConfig } from './schema.ts';
import type { AccessSecrets } from './secrets.ts';
import type { Sessions } from './sessions.ts';

/** `password`: the request uses basic authentication, which the caller must verify. */
export type Authentication =
  | { readonly kind: 'identified'; readonly identity: Identity }
  | { readonly kind: 'anonymous' }
  | { readonly kind: 'password' }
  | { readonly kind: 'invalid'; readonly problem: string };

export type RequestHead = Pick<IncomingMessage, 'headers' | 'rawHeaders'> & {
  readonly socket: { readonly remoteAddress?: string | undefined };
};

/** Identifies a client by the first credential present: proxy header, `Authorization`, session cookie. */
export class Authenticator {
  /** Keyed by SHA-256 digest, so that the time of a lookup reveals nothing about a token. */
  readonly #tokens = new Map<string, Identity>();
  readonly #proxy: ProxyConfig | undefined;
  readonly #isProxy: (address: string) => boolean;
  readonly #sessions: Sessions;

  constructor(tokens: AccessSecrets['tokens'], proxy: ProxyConfig | undefined, sessions: Sessions) {
    for (const [name, secrets] of tokens)
      for (const secret of secrets)
        this.#tokens.set(hash('sha256', secret.reveal()), namedIdentity('token', name));
    this.#proxy = proxy;
    this.#isProxy = networkFilter(proxy?.from ?? []);
    this.#sessions = sessions;
  }

  /** The lowercase names of the headers in which the proxy identifies a user. */
  get proxyHeaders(): readonly string[] {
    const { userHeader, nameHeader, groupsHeader } = this.#proxy ?? {};
    return [userHeader, nameHeader, groupsHeader].filter((name) => name !== undefined);
  }

  authenticate(request: RequestHead): Authentication {
    const { authorization, cookie } = request.headers;
    const proxied = this.#fromProxy(request);
    if (proxied !== undefined) return proxied;
    const isBasic = /^basic /i.test(authorization ?? '');
    if (isBasic && !ignoresBasicAuth(request.headers)) return { kind: 'password' };
    if (authorization && !isBasic) return this.#fromBearer(authorization);
    const identity = this.#sessions.read(cookie);
    return identity === undefined ? { kind: 'anonymous' } : { kind: 'identified', identity };
  }

  #fromProxy({ headers, rawHeaders, socket }: RequestHead): Authentication | undefined {
    if (this.#proxy === undefined) return undefined;
    const { userHeader, nameHeader, groupsHeader, groupsSeparator } = this.#proxy;
    const user = headers[userHeader];
    if (user === undefined || !this.#isProxy(socket.remoteAddress ?? '')) return undefined;
    // A proxy that appends its header instead of replacing it passes on what the client sent.
    const repeated = [userHeader, nameHeader].find(
      (header) =>
        rawHeaders.filter((name, i) => i % 2 === 0 && name.toLowerCase() === header).length > 1,
    );
    if (repeated !== undefined)
      return { kind: 'invalid', problem: `invalid ${repeated} header: expected only one` };
    if (user === '') return undefined;
    const textOf = (header: string | undefined): string =>
      header === undefined ? '' : headerText(headers[header]);
    const groups = textOf(groupsHeader)
      .split(groupsSeparator)
      .map((group) => group.trim())
      .filter((group) => group !== '');
    const id = headerText(user);
    const name = textOf(nameHeader) || id;
    return { kind: 'identified', identity: { kind: 'proxy', id, name, groups } };
  }

  #fromBearer(header: string): Authentication {
    const [, token] = /^bearer +(\S+)$/i.exec(header) ?? [];
    const identity = token === undefined ? undefined : this.#tokens.get(hash('sha256', token));
    return identity === undefined
      ? { kind: 'invalid', problem: 'invalid bearer token' }
      : { kind: 'identified', identity };
  }
}
