import {
  parseExample,
  required,
  type KeysDocs,
  type SectionDocs,
} from '../../base/schema/key-docs.ts';
import { createMatcherParser } from '../../labels/matchers/matcher-parser.ts';
import { expectationSchema, MAX_SENDERS } from './schema.ts';

const defaults = parseExample(expectationSchema(createMatcherParser('fallback')), {
  name: 'example',
  matchers: ['a="b"'],
});

const expectedAlertDocs: SectionDocs = {
  keys: {
    name: required('Unique name of the expected alert.'),
    matchers: required('The alerts that count as a heartbeat.'),
    group_by: 'Expect a separate heartbeat for each combination of these labels.',
    known: `Combinations of the \`group_by\` labels to expect from startup, at most ${MAX_SENDERS}. Others are expected after their first heartbeat.`,
    for: {
      text: 'How long a heartbeat may be missing before `ExpectedAlertMissing` fires. At least `1m`.',
      default: defaults.forMs,
    },
    labels: 'Additional labels for the `ExpectedAlertMissing` alert.',
  },
};

export const extensionKeys: KeysDocs = {
  expected_alerts: {
    text: '[Heartbeat monitoring](../guides/heartbeat-monitoring.md).',
    section: expectedAlertDocs,
  },
};
