// Browsers keep basic credentials for each port, and a server cannot make them forget any. After the sign-in form or a
// sign-out, they would sign the previous user in again. A cookie therefore lists the ports at which they are ignored.
import type { IncomingHttpHeaders } from 'node:http';
import { cookiesNamed } from './encrypted-cookies.ts';

/** Like the basic credentials that a browser has cached, it lasts until the browser is closed. */
export const IGNORE_BASIC_COOKIE = 'tocsin_ignore_basic';
/** Browsers never connect to port 1. */
const ALL_PORTS = '1';
const DEFAULT_PORT = '0';
/** Beyond this, the cookie applies to all ports. */
const MAX_PORTS = 16;

export function ignoresBasicAuth(headers: IncomingHttpHeaders): boolean {
  return listedPorts(headers).some((port) => port === ALL_PORTS || port === portOf(headers));
}

/**
 * The cookie's value with the port of the web UI at `baseUrl`. If a proxy has replaced the `Host` header, the port may differ
 * from one replica to the next, so it applies to all.
 */
export function withIgnoredPort(headers: IncomingHttpHeaders, baseUrl = ''): string {
  const port = URL.parse(baseUrl)?.host === hostOf(headers) ? portOf(headers) : ALL_PORTS;
  const ports = new Set([...listedPorts(headers), port]);
  return ports.has(ALL_PORTS) || ports.size > MAX_PORTS ? ALL_PORTS : [...ports].join('.');
}

function listedPorts({ cookie }: IncomingHttpHeaders): readonly string[] {
  return cookiesNamed(IGNORE_BASIC_COOKIE, cookie)
    .flatMap(({ token }) => token.split('.'))
    .filter((port) => /^\d{1,5}$/.test(port));
}

/** With HTTP/2, the host is in `:authority`. */
function hostOf(headers: IncomingHttpHeaders): string {
  return headers.host ?? String(headers[':authority'] ?? '');
}

function portOf(headers: IncomingHttpHeaders): string {
  return /:(\d{1,5})$/.exec(hostOf(headers))?.[1] ?? DEFAULT_PORT;
}
