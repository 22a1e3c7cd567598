import {
  lazy,
  list,
  map,
  object,
  secretText,
  text,
  transform,
} from '../../../base/schema/schema.ts';
import type { Schema } from '../../../base/schema/schema.ts';
import type { HttpHeader } from './schema.ts';

/** Headers set by the transport, Prometheus or AWS signing. Source: prometheus/common. */
const RESERVED_HEADERS = new Set([
  'Authorization',
  'Host',
  'Content-Encoding',
  'Content-Length',
  'Content-Type',
  'User-Agent',
  'Connection',
  'Keep-Alive',
  'Proxy-Authenticate',
  'Proxy-Authorization',
  'Www-Authenticate',
  'Accept-Encoding',
  'X-Prometheus-Remote-Write-Version',
  'X-Prometheus-Remote-Read-Version',
  'X-Prometheus-Scrape-Timeout-Seconds',
  'X-Amz-Date',
  'X-Amz-Security-Token',
  'X-Amz-Content-Sha256',
]);

export function httpHeaders(): Schema<Readonly<Record<string, HttpHeader>> | undefined> {
  return transform(headerMap(), (given, report) => {
    for (const name of Object.keys(given ?? {})) {
      const canonical = canonicalHeader(name);
      if (RESERVED_HEADERS.has(canonical)) {
        report(`setting header ${JSON.stringify(canonical)} is not allowed`, { path: [name] });
      }
    }
    return given;
  });
}

/** Like `httpHeaders`, but allows reserved names. */
export function headerMap(): Schema<Readonly<Record<string, HttpHeader>> | undefined> {
  const header = object({ values: list(text()), secrets: list(secretText()), files: list(text()) });
  return lazy(() =>
    transform(
      map(header),
      (given) =>
        given &&
        Object.fromEntries(
          Object.entries(given).map(([name, item]) => [
            name,
            { values: item?.values ?? [], secrets: item?.secrets ?? [], files: item?.files ?? [] },
          ]),
        ),
    ),
  );
}

/** Go's canonical form: `content-type` becomes `Content-Type`. Invalid names are unchanged. */
export function canonicalHeader(name: string): string {
  if (!/^[\w!#$%&'*+\-.^`|~]+$/.test(name)) return name;
  return name.toLowerCase().replace(/(?:^|-)[a-z]/g, (start) => start.toUpperCase());
}
