import type { KeysDocs, SectionDocs } from '../../base/schema/key-docs.ts';
import { buttonServiceKeys } from '../../receivers/buttons/schema.docs.ts';
import { DEFAULT_ACKNOWLEDGE } from './schema.ts';

const acknowledgeDocs: SectionDocs = {
  keys: {
    for: {
      text: 'Default duration of an acknowledgement. `0` means until the alerts resolve.',
      default: DEFAULT_ACKNOWLEDGE.forMs,
    },
    link_key_file:
      'Enables [acknowledgement links](../guides/acknowledgements.md#acknowledge-from-a-notification). The first line is the signing key: at least 32 characters, and the same on all replicas. An optional second line is a previous key that is still accepted.',
    announce_to:
      'Receivers whose chat and email integrations are [told who acknowledged](../guides/acknowledgements.md#announce-acknowledgements) the alerts that they were notified of, and of [reassignments](incident-actions.md#announcements).',
    ...buttonServiceKeys,
  },
};

export const extensionKeys: KeysDocs = {
  acknowledge: {
    text: '[Acknowledgement](../guides/acknowledgements.md) duration, links, buttons and announcements.',
    section: acknowledgeDocs,
  },
};
