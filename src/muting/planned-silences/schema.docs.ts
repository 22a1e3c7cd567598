import {
  parseExample,
  required,
  type KeysDocs,
  type SectionDocs,
} from '../../base/schema/key-docs.ts';
import { createMatcherParser } from '../../labels/matchers/matcher-parser.ts';
import { plannedSilenceSchema } from './schema.ts';

const defaults = parseExample(plannedSilenceSchema(createMatcherParser('fallback')), {
  name: 'example',
  matchers: ['a="b"'],
});

const plannedSilenceDocs: SectionDocs = {
  keys: {
    name: required('Unique name of the silence.'),
    matchers: required(
      'The alerts to silence. At least one matcher must not match the empty string.',
    ),
    time_intervals:
      'For a recurring silence: names of time intervals in the main file. The silence is active during any of them. Cannot be combined with `starts_at` or `ends_at`.',
    starts_at: {
      text: 'Start of a one-time silence, as an RFC 3339 timestamp or a date.',
      defaultText: 'when first loaded',
    },
    ends_at:
      'End of a one-time silence. Without it, the silence lasts as long as it is in the file.',
    comment: { text: 'Comment of the silence.', defaultText: '`name`' },
    created_by: { text: 'Author of the silence.', default: defaults.createdBy },
  },
};

export const extensionKeys: KeysDocs = {
  silences: {
    text: '[Maintenance windows](../guides/maintenance-windows.md).',
    section: plannedSilenceDocs,
  },
};
