import { plain, posting, type Service, type ServiceResponse } from '../../../testing/service.ts';
import { ALERT_LIST, type ServiceSetup } from '../../../testing/service-setup.ts';

/** Excludes the CRLF. Source: RFC 5321 4.5.3.1.6. */
const LINE_BYTES = 998;

/**
 * Validates a complete message; the envelope is in the `from` and `to` headers. Source: RFC 5322 3.6 (`Date` and one
 * `From` are required) and 2.3 (no bare CR or LF); Exim's `message_linelength_limit` rejects longer lines, and Amazon SES an
 * empty address (hanami/hanami-mailer#125).
 */
export function mail(): Service {
  const errorResponse = (why: string): ServiceResponse => plain(400, why);
  return posting(({ headers, body }, show) => {
    const [head = ''] = body.split('\r\n\r\n', 1);
    const fields = head.replace(/\r\n[ \t]/g, ' ').split('\r\n');
    const names = fields.map((field) => /^([!-9;-~]+): /.exec(field)?.[1]?.toLowerCase());
    if (names.includes(undefined)) return errorResponse('a line among the headers is none');
    if (names.filter((name) => name === 'from').length !== 1)
      return errorResponse('one From, please');
    if (fields.some((field) => /^(cc|reply-to|return-path):\s*$/i.test(field)))
      return errorResponse('Transaction failed: Empty address');
    if (!names.includes('date')) return errorResponse('no Date');
    if (/[\r\n]/.test(body.replaceAll('\r\n', ''))) return errorResponse('a line feed by itself');
    if (body.split('\r\n').some((line) => Buffer.byteLength(line) > LINE_BYTES)) {
      return errorResponse('maximum allowed line length is 998 octets');
    }
    show({ destination: headers['to'] ?? '', text: readable(body) });
    return plain(200, 'queued');
  });
}

/** The visible subject and text, with HTML and quoted-printable decoded. */
function readable(message: string): string {
  const bytes = message
    .replace(/=\r\n/g, '')
    .replace(/=([0-9A-F]{2})/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
  const entities: Readonly<Record<string, string>> = {
    lt: '<',
    gt: '>',
    amp: '&',
    '#34': '"',
    '#39': "'",
  };
  return Buffer.from(bytes, 'latin1')
    .toString('utf8')
    .replace(/<style[^]*?<\/style>|<[^>]*>/g, '')
    .replace(/&([#\w]+);/g, (entity, name: string) => entities[name] ?? entity);
}

const MAIL = { smarthost: 'mail.test:25', from: 'Alerts <am@example.org>', require_tls: false };

export const setups: readonly ServiceSetup[] = [
  {
    name: 'text and the default HTML, with an address group',
    item: { ...MAIL, to: 'Team: a@example.org, b@example.org;', text: ALERT_LIST },
    service: mail,
  },
  {
    name: 'Exchange Online',
    item: {
      ...MAIL,
      smarthost: 'smtp.office365.com:587',
      auth_username: 'am@example.org',
      to: 'a@example.org',
    },
    extensions: { smtp_oauth2: { client_id: 'i', token_url: 'https://login.test/token' } },
    service: mail,
    onlyCounts: true,
  },
  {
    name: 'a text alone',
    item: { ...MAIL, to: '"a b"@example.org', html: '', text: ALERT_LIST },
    service: mail,
  },
];
