import { splitHostPort } from '../endpoint.ts';
import { CodedError } from '../errors.ts';

/**
 * Validates a URL as Alertmanager does: Go's `net/url` must parse it, with the scheme http or https and a host.
 * @throws CodedError `bad_url`, without the URL, which may contain a secret
 */
export function checkHttpUrl(url: string): void {
  const { scheme, host } = parseGoUrl(url);
  if (scheme !== 'http' && scheme !== 'https') {
    throw invalidUrl(`unsupported scheme ${JSON.stringify(scheme)} for URL`);
  }
  if (host === '') throw invalidUrl('missing host for URL');
}

/** Fast path for the usual generator URL. */
const PLAIN_URL = /^https?:\/\/[\w.-]+(?::\d+)?(?:\/[!-$&->@-~]*)?(?:\?[!-~]*)?$/;

/** go-openapi's `format: uri`, which is Go's `url.ParseRequestURI` without the fragment: an absolute URL or path. */
export function isRequestUri(text: string): boolean {
  if (PLAIN_URL.test(text)) return true;
  const [url = ''] = text.split('#', 1);
  try {
    // In a request, a path that starts with `//` names no host.
    return url === '*' || parseGoUrl(url.startsWith('/') ? `http://host${url}` : url).scheme !== '';
  } catch {
    return false;
  }
}

/**
 * Parses like Go's `net/url`. The scheme is lowercased, and the host includes the port.
 * @throws CodedError `bad_url`
 */
export function parseGoUrl(url: string): { readonly scheme: string; readonly host: string } {
  // oxlint-disable-next-line no-control-regex -- the pattern detects control characters
  if (/[\x00-\x1f\x7f]/.test(url)) throw invalidUrl('net/url: invalid control character in URL');
  const [beforeFragment = '', ...fragment] = url.split('#');
  checkEscapes(fragment.join('#'));
  const [beforeQuery = ''] = beforeFragment.split('?', 1);
  if (beforeQuery.startsWith(':')) throw invalidUrl('missing protocol scheme');
  const scheme = /^([a-z][a-z0-9+.-]*):/i.exec(beforeQuery)?.[1] ?? '';
  const rest = scheme === '' ? beforeQuery : beforeQuery.slice(scheme.length + 1);
  if (!rest.startsWith('/')) {
    if (scheme === '' && rest.split('/', 1)[0]?.includes(':') === true) {
      throw invalidUrl('first path segment in URL cannot contain colon');
    }
    if (scheme === '') checkEscapes(rest);
    return { scheme: scheme.toLowerCase(), host: '' };
  }
  if (!rest.startsWith('//') || (scheme === '' && rest.startsWith('///'))) {
    checkEscapes(rest);
    return { scheme: scheme.toLowerCase(), host: '' };
  }
  const [, authority = '', path = ''] = /^\/\/([^/]*)(.*)$/s.exec(rest) ?? [];
  const at = authority.lastIndexOf('@');
  if (at >= 0) checkUserinfo(authority.slice(0, at));
  const host = authority.slice(at + 1);
  checkHost(host, at < 0 && url.includes('@'));
  checkEscapes(path);
  return { scheme: scheme.toLowerCase(), host };
}

function checkUserinfo(userinfo: string): void {
  if (!/^[\w\-.:~!$&'()*+,;=%@]*$/.test(userinfo)) throw invalidUrl('net/url: invalid userinfo');
  checkEscapes(userinfo);
}

/** With `mayBeUserinfo`, a `/`, `?` or `#` may have ended the authority within the password. */
function checkHost(host: string, mayBeUserinfo: boolean): void {
  const bracket = host.lastIndexOf(']');
  if (host.indexOf('[') > 0) throw invalidUrl('invalid IP-literal');
  if (host.startsWith('[') && bracket < 0) throw invalidUrl("missing ']' in host");
  const afterAddress = host.startsWith('[') ? host.slice(bracket + 1) : host;
  const colon = host.startsWith('[') ? 0 : afterAddress.lastIndexOf(':');
  const port = colon < 0 ? '' : afterAddress.slice(colon);
  if (!/^(:\d*)?$/.test(port)) {
    throw invalidUrl(
      mayBeUserinfo
        ? 'invalid port after host; percent-encode /, ? and # in a password'
        : `invalid port ${JSON.stringify(port)} after host`,
    );
  }
  const name = host.slice(0, host.length - port.length);
  const invalid = /[\x20\\^`{|}#?/]|%(?![89a-f][0-9a-f]|25)/i.exec(name)?.[0];
  if (invalid === '%') throw invalidUrl(`invalid URL escape ${JSON.stringify(escapeAt(name))}`);
  if (invalid !== undefined)
    throw invalidUrl(`invalid character ${JSON.stringify(invalid)} in host name`);
}

function checkEscapes(part: string): void {
  if (/%(?![0-9a-f]{2})/i.test(part)) {
    throw invalidUrl(`invalid URL escape ${JSON.stringify(escapeAt(part))}`);
  }
}

function escapeAt(part: string): string {
  return /%(?![0-9a-f]{2}).{0,2}/i.exec(part)?.[0] ?? /%.{0,2}/.exec(part)?.[0] ?? '%';
}

/** @throws CodedError `bad_address` if the address is malformed or its port is empty */
export function hostAndPort(address: string): { readonly host: string; readonly port: string } {
  const invalidAddress = (message: string): CodedError => new CodedError('bad_address', message);
  const parts = splitHostPort(address, invalidAddress);
  if (parts.port === '')
    throw invalidAddress(`address ${JSON.stringify(address)}: port cannot be empty`);
  return parts;
}

function invalidUrl(message: string): CodedError {
  return new CodedError('bad_url', message);
}
