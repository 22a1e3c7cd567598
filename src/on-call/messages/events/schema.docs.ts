import { type KeysDocs, required } from '../../../base/schema/key-docs.ts';

export const extensionKeys: KeysDocs = {
  event_webhooks: {
    text: 'Webhooks that get [events](event-webhooks.md).',
    section: {
      keys: {
        receiver: required('Its `webhook_configs` get the events.'),
        types: required('The events to send.'),
        schedules: { text: 'Limits `on_call_changed`.', defaultText: 'all' },
      },
    },
  },
};
