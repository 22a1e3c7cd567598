import { formatPromDuration } from '../../base/duration.ts';
import { required, type KeysDocs } from '../../base/schema/key-docs.ts';
import { MAX_KEEP_FIRING_MS } from './schema.ts';

export const extensionKeys: KeysDocs = {
  keep_firing: {
    text: 'Delays the resolution of [flapping alerts](../guides/escalation.md#flapping-alerts), like `keep_firing_for` in Prometheus.',
    section: {
      keys: {
        matchers: required(
          'The alerts to keep firing. If several rules match, the longest applies.',
        ),
        for: required(
          `How long an alert must stay recovered before it resolves. At most \`${formatPromDuration(MAX_KEEP_FIRING_MS)}\`.`,
        ),
      },
    },
  },
};
