import type { SmtpConversation } from '../../../src/receivers/testing/smtp-server.ts';
import type { TestProxy } from '../../../src/receivers/testing/test-proxy.ts';
import type { Received } from '../../../src/receivers/testing/test-server.ts';

/**
 * One SMTP connection or HTTP request, as raw text by field: a command, a header or a body. Repeated fields are joined
 * with line feeds. Only what carries no meaning is removed: the order of headers, the MIME boundary, the line breaks of
 * quoted-printable, and the current time.
 */
export type Transcript = Readonly<Record<string, string>>;

type Field = readonly [name: string, value: string];

const MAX_DATE_AGE_MS = 120_000;

export function smtpTranscript({ lines, mails, secure }: SmtpConversation): Transcript {
  const commands = lines.map((line) => /^(MAIL FROM|RCPT TO):(.*)/.exec(line) ?? line);
  return transcriptOf([
    ['TLS', String(secure)],
    ...commands.map((each): Field =>
      typeof each === 'string' ? ['commands', each] : [each[1] ?? '', each[2] ?? ''],
    ),
    ...mails.flatMap(({ data }) => messageFields(data)),
  ]);
}

export function httpTranscript({ method, url, version, rawHeaders, body }: Received): Transcript {
  const headers = rawHeaders.flatMap((name, i): Field[] =>
    i % 2 === 0 ? [[name, rawHeaders[i + 1] ?? '']] : [],
  );
  return transcriptOf([
    ['request', `${method} ${url} HTTP/${version}`],
    ...headers,
    ['body', body],
  ]);
}

export function connectTranscript({ line, headers }: TestProxy['requests'][number]): Transcript {
  return transcriptOf([
    ['request', line],
    ...Object.entries(headers).map(([name, value]): Field => [name, String(value)]),
  ]);
}

function transcriptOf(fields: readonly Field[]): Transcript {
  const byName = Map.groupBy(fields, ([name]) => name);
  return Object.fromEntries(
    [...byName].map(([name, all]) => [name, all.map(([, value]) => value).join('\n')]),
  );
}

function messageFields(message: string): readonly Field[] {
  const [headers, body] = splitEntity(message);
  const [parameter = '', boundary = ''] = /; +boundary="?([^"\r]+)"?/.exec(message) ?? [];
  const parts = `\r\n${body}`.split(`\r\n--${boundary}`);
  return [
    ...headers.map(([name, value]): Field => [
      name,
      name === 'Date' ? withoutCurrentTime(value) : value.replace(parameter, '; boundary'),
    ]),
    ['around the parts', `${parts.shift() ?? ''}${parts.pop() ?? ''}`.trim()],
    ...parts.flatMap((part) => partFields(part.slice('\r\n'.length))),
  ];
}

function partFields(part: string): readonly Field[] {
  const [headers, body] = splitEntity(part);
  const type = /text\/\w+/.exec(part)?.[0] ?? 'unknown part';
  const bytes = body
    .replaceAll('=\r\n', '')
    .replace(/=([0-9A-F]{2})/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
  return [
    [
      'parts',
      headers
        .map((header) => header.join(': '))
        .sort()
        .join(', '),
    ],
    [type, Buffer.from(bytes, 'latin1').toString('utf8')],
  ];
}

/** Header values stay folded and encoded. */
function splitEntity(entity: string): readonly [headers: readonly Field[], body: string] {
  const end = entity.indexOf('\r\n\r\n');
  const headers = entity
    .slice(0, end)
    .split(/\r\n(?![ \t])/)
    .map((line): Field => [
      line.slice(0, line.indexOf(':')),
      line.slice(line.indexOf(':') + 1).replace(/^ /, ''),
    ]);
  return [headers, entity.slice(end + '\r\n\r\n'.length)];
}

/** Keeps the time zone. */
function withoutCurrentTime(date: string): string {
  const isCurrent = Math.abs(Date.now() - Date.parse(date)) < MAX_DATE_AGE_MS;
  return isCurrent ? date.replace(/^\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d/, 'now') : date;
}
