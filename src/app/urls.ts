import type { AddressInfo } from 'node:net';
import { formatEndpoint, splitHostPort } from '../base/endpoint.ts';
import { CodedError } from '../base/errors.ts';
import type { ListenAddress } from '../api/http/listeners.ts';

/** The base of all links to Tocsin, without a trailing slash. */
export interface ExternalUrl {
  readonly href: string;
  /** The unescaped path without a trailing slash; may be empty. */
  readonly path: string;
}

/**
 * Reads a listen address as Go's net package does: `:9093`, `127.0.0.1:0`, `[::1]:9093`.
 * @throws CodedError `bad_listen_address` with Go's text
 */
export function parseListenAddress(text: string): ListenAddress {
  const { host, port: portText } = splitHostPort(text, (message) => badListen(text, message));
  if (portText === '') return { host, port: 0, text };
  if (!/^\d+$/.test(portText)) {
    const named = NAMED_PORTS.get(portText.toLowerCase());
    if (named !== undefined) return { host, port: named, text };
    throw badListen(text, `listen tcp: lookup tcp/${portText}: unknown port`);
  }
  const port = Number(portText);
  if (port > 65535) throw badListen(text, `listen tcp: address ${portText}: invalid port`);
  return { host, port, text };
}

/** The named ports that are supported; `/etc/services` is not read. */
const NAMED_PORTS: ReadonlyMap<string, number> = new Map([
  ['http', 80],
  ['https', 443],
]);

function badListen(text: string, message: string): CodedError {
  return new CodedError('bad_listen_address', `--web.listen-address "${text}": ${message}`);
}

/**
 * The value of `--web.external-url`, or by default `http://<hostname>:<port of the first listen address>`.
 * @throws CodedError `bad_external_url` with Go's text
 */
export function resolveExternalUrl(
  text: string,
  listen: ListenAddress,
  hostname: () => string,
): ExternalUrl {
  const url = text === '' ? `http://${hostname()}:${String(listen.port)}/` : text.toWellFormed();
  const [, scheme, rest] = /^([a-zA-Z][a-zA-Z0-9+.-]*):(.*)$/s.exec(url) ?? [];
  if (scheme === undefined || rest === undefined) {
    if (/^[^/?#]*:/.test(url))
      throw badUrl(`parse "${url}": first path segment in URL cannot contain colon`);
    throw badScheme(url, '');
  }
  const lower = scheme.toLowerCase();
  if (lower !== 'http' && lower !== 'https') throw badScheme(url, lower);
  return splitUrl(url, lower, rest);
}

function splitUrl(url: string, scheme: string, rest: string): ExternalUrl {
  const [, authority, rawPath = '', query = '', fragment = ''] =
    /^(?:\/\/([^/?#]*))?([^?#]*)(\?[^#]*)?(#.*)?$/s.exec(rest) ?? [];
  if (authority !== undefined) checkAuthority(url, authority);
  if (authority === undefined && !rawPath.startsWith('/'))
    return { href: `${scheme}:${rest}`, path: '' };
  const path = decodePath(url, rawPath).replace(/\/+$/, '');
  const before =
    authority === undefined || authority === ''
      ? ''
      : `//${authority.replace(/[\u0080-\uffff]+/g, encodeURIComponent)}`;
  return { href: `${scheme}:${before}${escapedPath(path)}${query}${fragment}`, path };
}

function escapedPath(path: string): string {
  return encodeURI(path).replaceAll('?', '%3F').replaceAll('#', '%23');
}

function checkAuthority(url: string, authority: string): void {
  const host = authority.slice(authority.lastIndexOf('@') + 1);
  const odd = /[^\w.~!$&'()*+,;=:[\]<>"\u0080-\uffff-]/.exec(host);
  if (odd !== null) throw badUrl(`parse "${url}": invalid character "${odd[0]}" in host name`);
  const [port] = /:[^:\]]*$/.exec(host) ?? [];
  if (port !== undefined && !/^:\d*$/.test(port)) {
    throw badUrl(`parse "${url}": invalid port "${port}" after host`);
  }
}

function decodePath(url: string, raw: string): string {
  const [wrong] = /%(?![0-9a-fA-F]{2}).{0,2}/s.exec(raw) ?? [];
  if (wrong !== undefined) throw badUrl(`parse "${url}": invalid URL escape "${wrong}"`);
  try {
    return decodeURIComponent(raw);
  } catch {
    return raw;
  }
}

function badScheme(url: string, scheme: string): CodedError {
  return badUrl(`"${url}": invalid "${scheme}" scheme, only 'http' and 'https' are supported`);
}

function badUrl(message: string): CodedError {
  return new CodedError('bad_external_url', `failed to determine external URL: ${message}`);
}

/** The escaped prefix of all routes: `/`, or `/x` without a trailing slash. */
export function resolveRoutePrefix(text: string, externalUrl: ExternalUrl): string {
  const path = (text === '' ? externalUrl.path : text).toWellFormed();
  return `/${escapedPath(path.replace(/^\/+|\/+$/g, ''))}`;
}

/** The URL of the web UI for a browser on the same host. */
export function localUrl(
  { address, port }: Pick<AddressInfo, 'address' | 'port'>,
  { isSecure, routePrefix }: { readonly isSecure: boolean; readonly routePrefix: string },
): string {
  const host = address === '::' || address === '0.0.0.0' ? 'localhost' : address;
  return `${isSecure ? 'https' : 'http'}://${formatEndpoint({ host, port })}${routePrefix}`;
}
