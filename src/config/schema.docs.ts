import type { SectionDocs } from '../base/schema/key-docs.ts';
import { eventRecorderDocs } from '../history/event-recorder/schema.docs.ts';
import { httpConfigDocs } from '../go/http-client/config/schema.docs.ts';
import { inhibitRuleDocs } from '../muting/inhibition/schema.docs.ts';
import { namedTimeIntervalDocs } from '../muting/time-intervals/schema.docs.ts';
import { receiverDefaultsKeys } from '../receivers/defaults-schema.docs.ts';
import { RECEIVER_DEFAULTS } from '../receivers/defaults-schema.ts';
import { receiverDocs } from '../receivers/schema.docs.ts';
import { routeDocs } from '../routing/tree/schema.docs.ts';
import { tracingDocs } from '../telemetry/tracing/schema.docs.ts';
import { DEFAULT_GLOBAL } from './global.ts';

const globalDocs: SectionDocs = {
  defaults: RECEIVER_DEFAULTS,
  keys: {
    resolve_timeout: {
      text: 'How long an alert without an end time stays firing after it was last received. Alerts from Prometheus always have an end time.',
      default: DEFAULT_GLOBAL.resolveTimeoutMs,
    },
    http_config: {
      text: 'HTTP client settings for integrations that have none of their own.',
      section: httpConfigDocs,
    },
    ...receiverDefaultsKeys,
  },
};

export const mainFileDocs: SectionDocs = {
  keys: {
    global: { text: 'Defaults for receivers, and `resolve_timeout`.', section: globalDocs },
    route: { text: 'The root of the routing tree.', required: true, section: routeDocs },
    receivers: { text: 'Named sets of integrations.', section: receiverDocs },
    inhibit_rules: {
      text: 'Rules that mute alerts while other alerts fire.',
      section: inhibitRuleDocs,
    },
    templates: 'Glob patterns of [template](templates.md) files.',
    time_intervals: { text: 'Named schedules.', section: namedTimeIntervalDocs },
    mute_time_intervals: {
      text: 'Deprecated: use `time_intervals`. Names must be unique across both.',
      section: namedTimeIntervalDocs,
    },
    tracing: { text: 'OpenTelemetry tracing.', section: tracingDocs },
    event_recorder: {
      text: 'Outputs of the [event recorder](../guides/event-recorder.md). Requires `--enable-feature=event-recorder`.',
      section: eventRecorderDocs,
    },
  },
};
