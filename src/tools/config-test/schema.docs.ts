import { required, type SectionDocs } from '../../base/schema/key-docs.ts';
import { DEFAULT_START } from './schema.ts';

const alertDocs: SectionDocs = {
  name: 'alerts',
  keys: {
    labels: required('Labels of the alert. Each alert of a test needs a different label set.'),
    annotations: 'Annotations of the alert.',
    receivers:
      'Asserts that the routing tree selects exactly these receivers, in any order. Muting and escalation do not count.',
  },
};

const eventDocs: SectionDocs = {
  name: 'events',
  intro:
    'Each event has `at` and exactly one action. Events with the same `at` run in the order of the list, before any flush or escalation that was scheduled for that time.',
  keys: {
    at: required('Time since `start`.'),
    fire: 'Names of alerts that start firing. They keep firing until they are resolved.',
    resolve: 'Names of firing alerts that resolve.',
    acknowledge: 'Names of firing alerts to acknowledge. `notice:NAME` confirms a shift check.',
    include_new:
      'With `acknowledge`: also [includes new alerts](../guides/acknowledgements.md#include-new-alerts) of the incident.',
    reassign: 'Names of firing alerts to [reassign](incident-actions.md#reassign-an-incident).',
    to: 'With `reassign`: the schedule or person.',
    silence: 'Matchers of a silence to create. Requires `for`.',
    override: {
      text: 'Puts a member of an [on-call schedule](schedules.md) on call. Requires `for`.',
      section: {
        name: 'override',
        keys: {
          schedule: required('Name of the schedule.'),
          member: required('Name of a member or substitute.'),
          replaces: 'Name of an absent person. The member takes only their shifts and backup duty.',
        },
      },
    },
    for: 'Duration of the silence, acknowledgement or override. For an acknowledgement, the default is `acknowledge.for` of the extensions file, and `0` means until the alerts resolve.',
    fail: 'Name of a receiver whose integrations start failing with a retryable error. For a person, write `PERSON/METHOD`, such as `alice/call`. For another member of a schedule, name their own receiver.',
    recover: 'Name of a failing receiver that works again.',
  },
};

const notificationDocs: SectionDocs = {
  name: 'expect',
  intro:
    'Each item is one successful notification, with all of its alerts. If several integrations of a receiver send the same alerts at the same time, that counts as one notification.',
  keys: {
    at: { text: 'Exact time since `start`.', defaultText: 'any time' },
    receiver: required('Name of the receiver.'),
    member:
      "The person that an escalation step or an on-call receiver notifies. Without it, the notification goes to the receiver's own integrations.",
    by: 'The contact method. Required with `member` for an [escalation step](../guides/escalation.md).',
    firing:
      'Names of the firing alerts, in any order, or of a [shift notice](shift-notices.md#test-notices).',
    resolved:
      'Names of the resolved alerts, in any order. Only integrations with `send_resolved` get them.',
  },
};

const testDocs: SectionDocs = {
  intro:
    'Each test starts with a new server that has no alerts or silences. It needs at least one assertion: `expect`, or `receivers` on an alert.',
  keys: {
    name: required('Unique name of the test. `--run` selects tests by name.'),
    start: {
      text: 'Virtual time at which the test starts, as an RFC 3339 timestamp. The default is a Monday.',
      default: DEFAULT_START,
    },
    until: 'Duration of the test, including its last instant. Required for `events` and `expect`.',
    alerts: {
      text: 'The alerts, by a short name that `events` and `expect` refer to. Required unless a schedule has notices.',
      section: alertDocs,
    },
    events: {
      text: 'What happens during the test.',
      defaultText: 'all alerts fire at `0s`',
      section: eventDocs,
    },
    expect: {
      text: 'Asserts every notification of the test, in order for each receiver. `[]` asserts that there is none.',
      section: notificationDocs,
    },
  },
};

export const testFileDocs: SectionDocs = {
  keys: {
    config: required('Path of the main configuration file, relative to the test file.'),
    extensions: 'Extensions file or directory, relative to the test file.',
    env: 'Variables to expand in both files, as with `--config.expand-env`. The environment of the process is never used.',
    tests: { ...required('The tests.'), section: testDocs },
  },
};
