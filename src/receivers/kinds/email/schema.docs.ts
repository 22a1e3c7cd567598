import { required, template, withFile, type SectionDocs } from '../../../base/schema/key-docs.ts';
import { tlsConfigDocs } from '../../../go/http-client/config/schema.docs.ts';
import { inherited, integrationDocs, resolveEmptyEntry } from '../../integration.docs.ts';
import { emailSchema } from './schema.ts';

const threadingDocs: SectionDocs = {
  keys: {
    enabled: 'Set the `References` and `In-Reply-To` headers.',
    thread_by_date:
      '`daily` starts a new thread each day; `none` keeps one thread. Required if threading is enabled.',
  },
};

export const docs = integrationDocs(
  emailSchema,
  'Sends email over SMTP. See the [email guide](../guides/email.md).',
  {
    to: { ...required('Comma-separated recipients.'), template: true },
    from: { ...inherited('smtp_from', 'Sender address.'), template: true },
    smarthost: inherited('smtp_smarthost', 'SMTP server.'),
    hello: inherited('smtp_hello', 'Host name to send in the EHLO command.'),
    auth_username: inherited(
      'smtp_auth_username',
      'User name. Without it, Tocsin does not authenticate.',
    ),
    ...withFile(
      'auth_password',
      inherited('smtp_auth_password', 'Password for PLAIN and LOGIN authentication.'),
    ),
    ...withFile(
      'auth_secret',
      inherited('smtp_auth_secret', 'Secret for CRAM-MD5 authentication.'),
    ),
    auth_identity: inherited(
      'smtp_auth_identity',
      'Authorization identity for PLAIN authentication.',
    ),
    require_tls: inherited(
      'smtp_require_tls',
      'Require STARTTLS, unless the connection uses implicit TLS.',
    ),
    force_implicit_tls: inherited(
      'smtp_force_implicit_tls',
      'Whether to use TLS from the start of the connection. If unset, only port 465 does.',
    ),
    tls_config: { ...inherited('smtp_tls_config', 'TLS settings.'), section: tlsConfigDocs },
    headers: {
      ...template('Message headers. `To` and `From` default to `to` and `from`.'),
      default: { Subject: resolveEmptyEntry(emailSchema).headers['Subject'] },
    },
    html: template("HTML body. Set it to `''` to send plain text only."),
    text: template('Plain text body.'),
    threading: { text: "Group an alert group's emails into a thread.", section: threadingDocs },
  },
);
