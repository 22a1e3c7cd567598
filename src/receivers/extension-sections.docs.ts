import type { KeysDocs } from '../base/schema/key-docs.ts';
import { oauth2Docs } from '../go/http-client/config/schema.docs.ts';
import { extendedReceiverDocs } from './schema.docs.ts';

export const extensionKeys: KeysDocs = {
  receivers: {
    text: "Escalation, additional integrations and other settings for the main file's receivers.",
    section: extendedReceiverDocs,
  },
  compact: {
    text: 'Send [compact messages](../guides/compact-messages.md) to all receivers.',
    defaultText: '`false`',
  },
  smtp_oauth2: {
    text: '[OAuth 2.0 for email](../guides/email.md#microsoft-365-with-oauth-20).',
    section: oauth2Docs,
  },
};
