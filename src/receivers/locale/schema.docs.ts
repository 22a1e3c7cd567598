import type { KeysDocs, SectionDocs } from '../../base/schema/key-docs.ts';

const messagesDocs: SectionDocs = {
  keys: {
    language: {
      text: 'Language of the default email, compact messages, digests and announcements.',
      defaultText: '`en`',
    },
    time_zone: {
      text: "IANA time zone of the default email, such as `Asia/Shanghai`. A schedule's `location` takes precedence.",
      defaultText: '`UTC`',
    },
  },
};

export const extensionKeys: KeysDocs = {
  messages: {
    text: "[Language and time zone](../guides/compact-messages.md#language-and-time-zone) of Tocsin's own messages.",
    section: messagesDocs,
  },
};
