import {
  required,
  type KeyDocs,
  type KeysDocs,
  type SectionDocs,
} from '../base/schema/key-docs.ts';
import { importFromKind } from './import-from-kind.ts';
import { INTEGRATION_KINDS, RECEIVER_KINDS, type ReceiverKind } from './kinds.ts';
import { listKey } from './schema.ts';

async function loadIntegrationKey(kind: ReceiverKind): Promise<readonly [ReceiverKind, KeyDocs]> {
  const { docs } = (await importFromKind(kind, 'schema.docs.ts')) as { docs: SectionDocs };
  const [firstSentence = ''] = (docs.intro ?? '').split(/(?<=\.) /);
  return [kind, { text: firstSentence, section: { ...docs, name: listKey(kind) } }];
}

/** Built once, so that both files share each integration's section. */
const INTEGRATION_KEYS = await Promise.all(RECEIVER_KINDS.map(loadIntegrationKey));

function integrationKeys(kinds: readonly ReceiverKind[]): KeysDocs {
  const selected = INTEGRATION_KEYS.filter(([kind]) => kinds.includes(kind));
  return Object.fromEntries(selected.map(([kind, docs]) => [listKey(kind), docs]));
}

export const receiverDocs: SectionDocs = {
  intro:
    'A notification goes to every integration of the receiver. A receiver without integrations discards its alerts.',
  keys: {
    name: required('Unique name, which routes refer to.'),
    labels:
      'Labels of the receiver, for filtering in the API. The label `name` is added automatically.',
    ...integrationKeys(INTEGRATION_KINDS),
  },
};

const followUpDocs: SectionDocs = {
  name: 'follow_ups',
  intro:
    'Entries that lead to the same receiver must have the same `repeat_interval` and time intervals.',
  keys: {
    unless: required(
      '`acknowledged`: escalate unless the alert is acknowledged. `delivered`: escalate unless every integration of the receiver was notified.',
    ),
    after: required("Delay from the time the receiver's first notification of the alert was due."),
    receiver: required(
      'Receiver to escalate to. It can have its own `follow_ups`; cycles are rejected.',
    ),
    matchers: 'Escalate only alerts that satisfy all of these matchers.',
    repeat_interval: {
      text: 'Time before an unchanged escalation is repeated. Must not be 0.',
      defaultText: "the route's",
    },
    mute_time_intervals: 'Names of time intervals during which the escalation is muted.',
    active_time_intervals: 'Names of time intervals outside which the escalation is muted.',
  },
};

const onCallDocs: SectionDocs = {
  name: 'on_call',
  keys: {
    schedule: required('Name of the schedule.'),
    suffix:
      "Appended to the member's name to select another of their receivers, such as `alice-phone`.",
    next: {
      text: 'Notify the backup: the member whose turn is next.',
      defaultText: '`false`',
    },
  },
};

const stepDocs: SectionDocs = {
  name: 'steps',
  intro: 'The first step accepts only `by`, `to`, `schedule` and `receiver`.',
  keys: {
    by: 'Name of the contact method. Required unless `receiver` is set.',
    to: {
      text: '`backup`, `everyone`, or the name of a person.',
      defaultText: 'the person on call',
    },
    schedule: { text: 'Name of the schedule.', defaultText: "the escalation's" },
    ...followUpDocs.keys,
    unless: {
      text: '`acknowledged`: notify unless the alert is acknowledged. `delivered`: notify only if the previous step was not delivered.',
      defaultText: '`acknowledged`',
    },
    after:
      'Delay from the previous step; `0s` sends both together. Required, except in the first step.',
    receiver: 'Receiver to notify instead of a person.',
  },
};

const escalationDocs: SectionDocs = {
  name: 'escalation',
  keys: {
    schedule: 'Name of the schedule that selects the person on call and the backup.',
    steps: { ...required('The steps, in order.'), section: stepDocs },
  },
};

const deliveryKeys: KeysDocs = {
  mute_action: {
    text: 'When [muted alerts send resolved notifications](../guides/maintenance-windows.md#send-resolved-notifications-for-silenced-alerts).',
    defaultText: 'When the group ends',
  },
  digest: {
    text: 'Combine queued notifications into [digests](delivery.md#digests) during an alert storm.',
    defaultText: '`true`, except for email',
  },
  compact: {
    text: 'Send [compact messages](../guides/compact-messages.md) instead of the default templates.',
    defaultText: 'the top-level `compact`',
  },
  buttons: {
    text: 'Add an [Acknowledge button](../guides/buttons.md) to notifications in ntfy, Slack and Telegram.',
    default: false,
  },
};

export const contactMethodDocs: SectionDocs = {
  intro: "In the values of integrations, `${person.FIELD}` is replaced with a person's field.",
  keys: {
    name: required('Unique name, which `by` in a step refers to.'),
    ...deliveryKeys,
    ...integrationKeys(RECEIVER_KINDS),
  },
};

export const extendedReceiverDocs: SectionDocs = {
  keys: {
    name: required('Name of the receiver in the main file to extend.'),
    escalation: {
      text: "[Escalation steps](../guides/escalation.md#escalation-steps) that page people. The receiver's own integrations are notified if nobody can be reached.",
      section: escalationDocs,
    },
    follow_ups: {
      text: '[Escalation](../guides/escalation.md) and fallback receivers.',
      section: followUpDocs,
    },
    on_call: {
      text: "Notify the member of an [on-call schedule](schedules.md). The receiver's own integrations are notified only in a gap.",
      section: onCallDocs,
    },
    ...deliveryKeys,
    labels: 'Not allowed here: set receiver labels in the main file.',
    ...integrationKeys(RECEIVER_KINDS),
  },
};
