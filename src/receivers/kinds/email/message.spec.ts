import { describe, expect, it } from '@jest/globals';
import { fc } from '../../../base/testing/properties.ts';
import { simpleParser } from 'mailparser';
import { composeMessage, type MessageParts } from './message.ts';

const NOW_MS = Date.parse('2026-11-21T05:06:07Z');

function composed(changes: Partial<MessageParts> = {}): Buffer {
  return composeMessage({
    headers: { Subject: 'Down', To: 'a@example.org', From: 'am@example.org' },
    messageId: '<1.2@alerts.example>',
    thread: undefined,
    nowMs: NOW_MS,
    text: '',
    html: '<p>down</p>',
    ...changes,
  });
}

/** The top-level headers, unfolded. */
function headerLines(changes: Partial<MessageParts>): readonly string[] {
  const [head = ''] = composed(changes).toString('utf8').split('\r\n\r\n');
  return head.replace(/\r\n[ \t]/g, ' ').split('\r\n');
}

describe('composeMessage', () => {
  it('builds two quoted-printable alternatives, text first', async () => {
    const text = 'Größe = 5 €\n'.repeat(20);
    const html = `<p>${'long '.repeat(50)}</p>`;
    const message = composed({ text, html });
    const parsed = await simpleParser(message);
    expect(parsed.text).toBe(text);
    expect(parsed.html).toBe(html);
    const shown = message.toString('latin1');
    expect(shown).toMatch(/Content-Type: multipart\/alternative;\s+boundary=/);
    expect(shown.match(/Content-Type: text\/\w+/g)).toEqual([
      'Content-Type: text/plain',
      'Content-Type: text/html',
    ]);
    expect(shown.match(/Content-Transfer-Encoding: .*/g)).toEqual([
      'Content-Transfer-Encoding: quoted-printable',
      'Content-Transfer-Encoding: quoted-printable',
    ]);
    expect(shown.split('\r\n').filter((line) => line.length > 76)).toEqual([]);
    expect(shown.replaceAll('\r\n', '')).not.toMatch(/[\r\n]/);
  });

  it.each([
    ['text', 'down', '', 'text/plain'],
    ['html', '', '<p>down</p>', 'text/html'],
    ['an empty text', '', '', 'text/plain'],
  ])('has one part if there is only %s', async (_name, text, html, type) => {
    const shown = composed({ text, html }).toString('utf8');
    expect(shown.match(/text\/\w+/g)).toEqual([type]);
  });

  it('adds only the headers that Alertmanager adds', async () => {
    expect((await simpleParser(composed())).date).toEqual(new Date(NOW_MS));
    expect(headerLines({})).toEqual([
      'Message-Id: <1.2@alerts.example>',
      expect.stringMatching(/^Date: \w{3}, 2\d Nov 2026 \d\d:\d\d:07 [+-]\d{4}$/),
      'Subject: Down',
      'To: a@example.org',
      'From: am@example.org',
      'MIME-Version: 1.0',
      expect.stringMatching(/^Content-Type: multipart\/alternative; +boundary=".*"$/),
    ]);
  });

  it('adds threading headers if enabled', async () => {
    const parsed = await simpleParser(composed({ thread: '<alert-1-@alertmanager>' }));
    expect(parsed).toMatchObject({
      inReplyTo: '<alert-1-@alertmanager>',
      references: '<alert-1-@alertmanager>',
    });
  });

  it('lets configured headers override the defaults', () => {
    const headers = { 'Message-Id': '<mine@example.org>', Date: 'today' };
    const own = headerLines({ headers }).filter((line) => /^(message-id|date):/i.test(line));
    expect(own).toEqual(['Message-Id: <mine@example.org>', 'Date: today']);
  });

  it.each([
    ['X-Smtpapi', '{"category":["alerts"],  "a_b":"=?"}'],
    ['List-Id', '"Database alerts" <db.example.org>'],
    ['Subject', `[FIRING:1]\t"Down" ${'word '.repeat(150)}`],
    ['References', 'ticket-1 ticket-2'],
    ['X-Token', 'x'.repeat(980)],
    ['X-Empty', ''],
    ['Bcc', 'Audit <audit@example.org>'],
  ])('sends printable ASCII in %s as written, on one line', (name, value) => {
    const lines = composed({ headers: { [name]: value } })
      .toString()
      .split('\r\n');
    expect(lines).toContain(`${name}: ${value}`);
  });

  it('keeps punctuation readable for mail filters when it encodes a header', () => {
    expect(headerLines({ headers: { Subject: '[FIRING:1] "Öl" a_b=?\n' } })).toContain(
      'Subject: =?utf-8?q?[FIRING:1]_"=C3=96l"_a=5Fb=3D=3F?=',
    );
  });

  it('encodes non-ASCII text', async () => {
    const headers = {
      Subject: 'Größe überschritten: '.repeat(10).trim(),
      To: 'Jürgen <j@example.org>, Team: b@example.org, c@example.org;',
      From: '"Ä, B" <am@example.org>',
      'X-Team': 'Öl',
    };
    const message = composed({ headers });
    expect(message.toString('latin1')).toMatch(/^[\0-\x7f]*$/);
    const parsed = await simpleParser(message);
    expect(parsed.subject).toBe(headers.Subject);
    expect(parsed.from?.value).toEqual([{ name: 'Ä, B', address: 'am@example.org' }]);
    // The parser leaves encoded words in custom headers undecoded.
    expect(parsed.headers.get('x-team')).toBe('=?utf-8?q?=C3=96l?=');
    expect(JSON.stringify(parsed.to)).toContain('Jürgen');
  });

  it.each([
    ['To', 'undisclosed', 'undisclosed'],
    ['To', 'undisclosed-recipients:;', 'undisclosed-recipients:;'],
    ['To', '"Team, all" <"a b"@example.org>,c@d (on call)', undefined],
    ['From', 'Alerts', 'Alerts'],
    ['Reply-To', 'a@b; c@d', 'a@b, c@d'],
    ['To', 'Team: "A; B" <a@b>, c@d (e; f);', undefined],
    ['To', '"A, B" <a@b>; =?utf-8?q?C?= <c@d>', '"A, B" <a@b>, =?utf-8?q?C?= <c@d>'],
    ['From', 'Öl <a@ größe.example>', '=?UTF-8?Q?=C3=96l?= <a@xn--gre-6ka8i.example>'],
    ['Cc', 'ungenannte Empfänger', '=?utf-8?q?ungenannte_Empf=C3=A4nger?='],
  ])('keeps the addresses in %s as written: %j', (name, typed, shown = typed) => {
    expect(headerLines({ headers: { [name]: typed } })).toContain(`${name}: ${shown}`);
  });

  it('omits invalid and reserved headers', async () => {
    const headers = {
      'Content-Type': 'text/plain',
      'Mime-Version': '2',
      'Content-Transfer-Encoding': 'base64',
      'a b': 'x',
      'X-A: b\r\nEvil': 'x',
      'X-Größe': 'x',
      'X-Good': 'yes',
    };
    expect(headerLines({ headers }).map((line) => line.split(':')[0])).toEqual([
      'Message-Id',
      'Date',
      'X-Good',
      'MIME-Version',
      'Content-Type',
    ]);
  });

  it.each([
    ['Subject', 'y'.repeat(3000)],
    ['Subject', 'ä'.repeat(3000)],
    ['To', Array.from({ length: 200 }, (_, i) => `n${i} <a${i}@example.org>`).join(', ')],
    ['To', `"${'n'.repeat(2000)}" <a@example.org>`],
    ['Reply-To', `${'z'.repeat(1200)}@example.org`],
    ['References', `<${'r'.repeat(2000)}>`],
    ['X-Own', 'x'.repeat(3000)],
    ['X-Own', `a${' '.repeat(3000)}b`],
    ['X'.repeat(100), 'x'.repeat(3000)],
    ['X'.repeat(1000), 'too long a name'],
  ])('never exceeds the line length limit (%#)', (name, value) => {
    const message = composed({ headers: { [name]: value } });
    const lines = message.toString('latin1').split('\r\n');
    expect(lines.map((line) => line.length).filter((length) => length > 998)).toEqual([]);
  });

  it.each(['To', 'Cc'])('folds a long %s header without spaces between addresses', (name) => {
    const addresses = Array.from({ length: 60 }, (_, i) => `on-call-${i}@team.example.org`);
    const lines = headerLines({ headers: { [name]: addresses.join(',') } });
    expect(lines).toContain(`${name}: ${addresses.join(', ')}`);
  });

  it.each(['Subject', 'To', 'From', 'Reply-To', 'Message-Id', 'References', 'Date', 'X-Own'])(
    'prevents header and body injection through %s',
    async (name) => {
      const spaces = ' \t\r\n\0\v\f\u0085\u00a0\u2028\u2029\u3000\ufeff'.split('');
      const pieces = fc.constantFrom('\r\n', 'x'.repeat(40), 'x'.repeat(500), ...spaces);
      const words = fc.constantFrom('Evil: 1', 'a@b.c', '<', '>', '"', '=?utf-8?q?=0AEvil:?=', 'ä');
      const value = fc.array(fc.oneof(pieces, words), { maxLength: 12 });
      await fc.assert(
        fc.property(value, (parts) => {
          const lines = headerLines({ headers: { [name]: parts.join('') } });
          const known = /^(Message-ID|Date|MIME-Version|Content-Type|[\w-]+): /;
          expect(lines.filter((line) => !known.test(line))).toEqual([]);
          const names = lines.map((line) => line.split(':')[0]?.toLowerCase());
          const allowed = [
            'message-id',
            'date',
            'mime-version',
            'content-type',
            name.toLowerCase(),
          ];
          expect(names.filter((each) => !allowed.includes(each ?? ''))).toEqual([]);
        }),
        { numRuns: 100 },
      );
    },
  );
});
