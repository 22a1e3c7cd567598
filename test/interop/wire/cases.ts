import { expect } from '@jest/globals';
import type { SmtpOptions } from '../../../src/receivers/testing/smtp-server.ts';
import type { Protocol } from '../../../src/receivers/testing/test-server.ts';
import type { Subject } from './differences.ts';

interface Case {
  readonly title: string;
  /** Skipped with an older Alertmanager, which lacks the feature. */
  readonly needsCurrentVersion?: true;
  /** A listed difference, and Tocsin's value of each transcript field that it affects. */
  readonly difference?: readonly [Subject, Readonly<Record<string, unknown>>];
}

export interface EmailCase extends Case {
  readonly kind: 'email';
  /** Overrides `EMAIL_DEFAULTS`. */
  readonly config: object;
  readonly server?: SmtpOptions;
}

export interface WebhookCase extends Case {
  readonly kind: 'webhook';
  /** The server also is a token endpoint at `/token`, and redirects `/redirect/STATUS/PATH`. `proxy` tunnels to it. */
  readonly config: (origin: string, proxy: string) => object;
  readonly protocol?: Protocol;
}

export type WireCase = EmailCase | WebhookCase;

export const EMAIL_DEFAULTS = {
  from: 'alerts@example.org',
  to: 'ops@example.org',
  text: '{{ .Status }}: {{ .CommonAnnotations.summary }}\n{{ .CommonAnnotations.description }}',
  html: '<p>{{ .CommonAnnotations.summary }}</p>\n',
};

const LOGIN = { auth_username: 'jürgen@example.org', auth_password: 'p@ss wörd' };
const ACCOUNT = { user: LOGIN.auth_username, password: LOGIN.auth_password };
const TEXT_PART =
  'Content-Transfer-Encoding: quoted-printable, Content-Type: text/plain; charset=UTF-8';

const EMAILS: readonly Omit<EmailCase, 'kind'>[] = [
  { title: 'text and HTML over STARTTLS', config: {} },
  {
    title: 'text without TLS or extensions',
    config: { html: '', require_tls: false, hello: 'alerts.example.org' },
    server: { announces: [] },
  },
  {
    title: 'implicit TLS',
    needsCurrentVersion: true,
    config: { force_implicit_tls: true },
    server: { tls: 'implicit' },
  },
  {
    title: 'PLAIN authentication',
    config: { ...LOGIN, auth_identity: 'shared' },
    server: { ...ACCOUNT, auth: 'PLAIN LOGIN' },
  },
  {
    title: 'LOGIN authentication',
    config: LOGIN,
    server: { ...ACCOUNT, auth: 'XOAUTH2 LOGIN PLAIN' },
  },
  {
    title: 'CRAM-MD5 authentication',
    config: { auth_username: ACCOUNT.user, auth_secret: ACCOUNT.password },
    server: { ...ACCOUNT, auth: 'PLAIN CRAM-MD5' },
  },
  {
    title: 'names, groups and comments in addresses',
    config: {
      from: '"Alerts; prod" <alerts@example.org>',
      to: '"Ops,\tEU" <Ops+eu@Example.org>,DBA: a@example.org, b@ example.org;, c@example.org (on call),',
      headers: {
        Cc: 'undisclosed-recipients:;',
        Bcc: 'audit@example.org',
        'reply-to': 'Help desk',
      },
    },
  },
  {
    title: 'custom ASCII headers',
    config: {
      headers: {
        subject: ` "{{ .Status }}"\t${'word '.repeat(40)}`,
        'X-SMTPAPI': '{"category":["alerts"],  "unique_args":{"a":"=?"}}',
        'List-Id': '"Database alerts" <db.example.org>',
        'Auto-Submitted': 'auto-generated',
        'Message-ID': '{{ .Status }}@example.org',
        References: 'ticket-1 <ticket-2@example.org>',
        x_empty: '',
      },
    },
  },
  {
    title: 'non-ASCII headers',
    config: {
      headers: {
        Subject: '[{{ .Status }}] {{ .CommonAnnotations.summary }} a_b=?',
        'X-Team': 'Öl\tEU',
        'In-Reply-To': '<磁盘@example.org>',
      },
    },
  },
  ...['none', 'daily'].map((thread_by_date) => ({
    title: `threading by date: ${thread_by_date}`,
    needsCurrentVersion: true as const,
    config: { threading: { enabled: true, thread_by_date } },
  })),
  {
    title: 'unusual envelope addresses',
    config: {
      to: 'a@größe.example, "b c"@example.org, d@example.org, d@example.org',
      headers: { To: 'ops@example.org' },
    },
    difference: [
      'SMTP envelope',
      { 'RCPT TO': '<a@xn--gre-6ka8i.example>\n<"b c"@example.org>\n<d@example.org>' },
    ],
  },
  {
    title: 'non-ASCII addresses',
    config: {
      from: '告警 <alerts@example.org>',
      to: 'jürgen@example.org',
      headers: { Cc: 'a@example.org; b@example.org' },
    },
    difference: [
      'Address headers',
      {
        From: '=?UTF-8?Q?=E5=91=8A=E8=AD=A6?= <alerts@example.org>',
        To: 'jürgen@example.org',
        Cc: 'a@example.org, b@example.org',
      },
    ],
  },
  {
    title: 'invalid headers',
    config: {
      headers: {
        Subject: 'two\nlines\n',
        'X-Long': 'word '.repeat(250),
        Date: 'today',
        'Content-Type': 'text/html',
        'X Team': 'db',
      },
    },
    difference: [
      'Invalid email headers',
      {
        Subject: 'two lines',
        'X-Long': expect.stringMatching(/^word((\r\n)? word){249} $/),
        Date: 'today',
        'Content-Type': 'multipart/alternative; boundary',
        'X Team': undefined,
      },
    ],
  },
  {
    title: 'the default templates',
    config: { text: undefined, html: undefined },
    difference: ['Email body', { 'text/html': expect.stringContaining('磁盘空间不足') }],
  },
  {
    title: 'HTML that renders empty',
    config: { html: '{{ .CommonLabels.missing }}' },
    difference: ['Email body', { parts: TEXT_PART, 'text/html': undefined }],
  },
];

const at =
  (path: string, http_config: object = {}) =>
  (origin: string) => ({ url: origin + path, http_config });

const BASIC_AUTH = { basic_auth: { username: 'jürgen', password: 'p@ss:wörd' } };
const HTTP_HEADERS = {
  http_headers: {
    'x-scope-orgid': { values: ['a', '租户'], secrets: ['s'] },
    'X-Empty': { values: [''] },
    Accept: { values: ['application/json'] },
  },
};

const WEBHOOKS: readonly Omit<WebhookCase, 'kind'>[] = [
  ...(['plain HTTP', 'HTTP/1.1', 'HTTP/2'] as const).flatMap((protocol) => [
    { title: `the defaults over ${protocol}`, protocol, config: at('') },
    {
      title: `custom headers over ${protocol}`,
      protocol,
      needsCurrentVersion: true as const,
      config: at('/', HTTP_HEADERS),
    },
  ]),
  { title: 'HTTP/2 disabled', config: at('/', { enable_http2: false }) },
  { title: 'basic authentication', config: at('/', BASIC_AUTH) },
  { title: 'a bearer token', config: at('/', { authorization: { credentials: 'a.b-c=' } }) },
  {
    title: 'credentials in the URL',
    config: (origin) => ({
      url: origin.replace('//', '//user:p%40ss%C3%BC@'),
      http_config: BASIC_AUTH,
    }),
  },
  {
    title: 'OAuth 2.0',
    config: (origin) => ({
      url: origin,
      http_config: {
        oauth2: {
          client_id: 'a b',
          client_secret: 'c~d*e+ü',
          token_url: `${origin}/token`,
          scopes: ['x', 'y'],
          endpoint_params: { audience: 'a~b*c' },
        },
      },
    }),
  },
  ...['/a|b^(c)/告警 1', '/a/../b//(c)[d];e=%2f', "/?a='b'|{c}&d=%zz#e", '/?'].map((path) => ({
    title: `the URL ${path}`,
    config: at(path),
  })),
  {
    title: 'a forward proxy',
    protocol: 'plain HTTP',
    config: (origin) => ({
      url: 'http://webhook.test/a?b',
      http_config: { proxy_url: origin.replace('//', '//user:pass@') },
    }),
  },
  {
    title: 'a proxy tunnel',
    config: (origin, proxy) => ({
      url: origin,
      http_config: { proxy_url: proxy.replace('//', '//user:pass@') },
    }),
  },
  { title: 'a 307 redirect', config: at('/redirect/307/告警', BASIC_AUTH) },
  // Older versions keep Content-Type in the GET request.
  {
    title: 'a 302 redirect',
    needsCurrentVersion: true,
    config: at('/redirect/302/next', BASIC_AUTH),
  },
  {
    title: 'a custom payload',
    needsCurrentVersion: true,
    config: (url) => ({
      url,
      payload: {
        status: '{{ .Status }}',
        text: '{{ .CommonAnnotations.summary }}',
        priority: 1,
      },
    }),
  },
  {
    title: 'a URL that is not normalized',
    protocol: 'plain HTTP',
    config: (proxy_url) => ({
      url: 'http://WebHook.test:80/a%2Fb|?c="d"',
      http_config: { proxy_url },
    }),
    difference: [
      'URL',
      { request: 'POST http://webhook.test/a%2Fb%7C?c=%22d%22 HTTP/1.1', Host: 'webhook.test' },
    ],
  },
];

export const CASES: readonly WireCase[] = [
  ...EMAILS.map((each) => ({ ...each, kind: 'email' as const })),
  ...WEBHOOKS.map((each) => ({ ...each, kind: 'webhook' as const })),
];
