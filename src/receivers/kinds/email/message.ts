import { MINUTE_MS } from '../../../base/duration.ts';
import { headerField } from './headers.ts';
import { quotedPrintable } from './quoted-printable.ts';

export interface MessageParts {
  /** Keyed by canonical name. Those with invalid or reserved names are omitted. */
  readonly headers: Readonly<Record<string, string>>;
  /** Includes the angle brackets. Used unless `headers` has a Message-ID. */
  readonly messageId: string;
  /** The thread's message ID, including the angle brackets. */
  readonly thread: string | undefined;
  readonly nowMs: number;
  /** If empty, the part is omitted. */
  readonly text: string;
  readonly html: string;
}

/** The configuration may not override the MIME structure. */
const RESERVED_HEADERS = new Set(['content-type', 'content-transfer-encoding', 'mime-version']);
/** RFC 5322 field names: printable ASCII without spaces or colons, and short enough for one line. */
const HEADER_NAME = /^[\x21-\x39\x3b-\x7e]{1,800}$/;

/** Safe as a boundary, because `=_` cannot occur in quoted-printable. */
const BOUNDARY = '=_alternatives';
const CRLF = '\r\n';

/** Builds a multipart/alternative message: text, then HTML, both quoted-printable. */
export function composeMessage(parts: MessageParts): Buffer {
  const { text, html } = parts;
  const pieces: Buffer[] = [Buffer.from(`${headersOf(parts)}${CRLF}`)];
  if (text !== '' || html === '') pieces.push(...partOf('text/plain', text));
  if (html !== '') pieces.push(...partOf('text/html', html));
  pieces.push(Buffer.from(`${CRLF}--${BOUNDARY}--${CRLF}`));
  return Buffer.concat(pieces);
}

function headersOf({ headers, messageId, thread, nowMs }: MessageParts): string {
  const configured = Object.entries(headers).filter(
    ([name]) => HEADER_NAME.test(name) && !RESERVED_HEADERS.has(name.toLowerCase()),
  );
  const all = {
    'Message-Id': messageId,
    Date: localDate(nowMs),
    ...Object.fromEntries(configured),
    ...(thread !== undefined && { References: thread, 'In-Reply-To': thread }),
    'MIME-Version': '1.0',
    'Content-Type': `multipart/alternative; boundary="${BOUNDARY}"`,
  };
  return Object.entries(all)
    .map(([name, value]) => headerField(name, value) + CRLF)
    .join('');
}

/** An RFC 5322 date in the process's time zone, as in Alertmanager. */
function localDate(ms: number): string {
  const offsetMinutes = -new Date(ms).getTimezoneOffset();
  const minutes = Math.abs(offsetMinutes);
  const hhmm = String(Math.trunc(minutes / 60) * 100 + (minutes % 60)).padStart(4, '0');
  const zone = `${offsetMinutes < 0 ? '-' : '+'}${hhmm}`;
  return new Date(ms + offsetMinutes * MINUTE_MS).toUTCString().replace('GMT', zone);
}

/** A MIME part, including its boundary line. */
function partOf(type: string, content: string): readonly Buffer[] {
  const head = [
    `${CRLF}--${BOUNDARY}`,
    `Content-Type: ${type}; charset=UTF-8`,
    'Content-Transfer-Encoding: quoted-printable',
  ];
  return [Buffer.from(head.join(CRLF) + CRLF + CRLF), quotedPrintable(content)];
}
