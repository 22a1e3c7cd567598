import { create, createFileRegistry, type DescMessage } from '@bufbuild/protobuf';
import {
  FieldDescriptorProto_Label,
  FieldDescriptorProto_Type,
  FieldDescriptorProtoSchema,
  file_google_protobuf_duration,
  file_google_protobuf_timestamp,
  FileDescriptorProtoSchema,
  type FieldDescriptorProto,
} from '@bufbuild/protobuf/wkt';

const { BOOL, ENUM, MESSAGE, STRING, UINT64 } = FieldDescriptorProto_Type;
const { OPTIONAL, REPEATED } = FieldDescriptorProto_Label;
const TIMESTAMP = 'google.protobuf.Timestamp';
const DURATION = 'google.protobuf.Duration';
/** In a descriptor, a `map<string, string>` is a repeated field of such a message. */
const MAP_ENTRY = 'StringMapEntry';

/** `type` is a scalar type or the name of a message or enum. */
type Field = readonly [
  number: number,
  type: FieldDescriptorProto_Type | string,
  label?: 'repeated',
];

/** Values are numbered by position. */
const ENUMS: Readonly<Record<string, readonly string[]>> = {
  MatcherType: [
    'TYPE_UNSPECIFIED',
    'TYPE_EQUAL',
    'TYPE_REGEXP',
    'TYPE_NOT_EQUAL',
    'TYPE_NOT_REGEXP',
  ],
  NotifyReason: [
    'NOTIFY_REASON_UNSPECIFIED',
    'NOTIFY_REASON_FIRST_NOTIFICATION',
    'NOTIFY_REASON_NEW_ALERTS_IN_GROUP',
    'NOTIFY_REASON_NEW_RESOLVED_ALERTS',
    'NOTIFY_REASON_ALL_ALERTS_RESOLVED',
    'NOTIFY_REASON_REPEAT_INTERVAL_ELAPSED',
  ],
};

/** The messages of Alertmanager's `events/v2/events.proto`, with fields keyed by JSON name. */
const MESSAGES: Readonly<Record<string, Readonly<Record<string, Field>>>> = {
  Event: {
    '@timestamp': [1, TIMESTAMP],
    instance: [2, STRING],
    data: [3, 'EventData'],
    clusterPosition: [4, UINT64],
  },
  EventData: {
    alertmanagerStartupEvent: [1, 'Startup'],
    alertmanagerShutdownEvent: [2, 'Startup'],
    alertCreated: [3, 'AlertCreated'],
    alertResolved: [4, 'AlertInGroup'],
    alertGrouped: [5, 'AlertInGroup'],
    notification: [6, 'Notification'],
    silenceCreated: [7, 'SilenceMuted'],
    silenceUpdated: [8, 'SilenceMuted'],
    silenceMutedAlert: [9, 'SilenceMuted'],
    inhibitionMutedAlert: [10, 'InhibitionMuted'],
  },
  Startup: { version: [1, STRING], buildContext: [2, STRING] },
  AlertCreated: { alert: [1, 'Alert'] },
  AlertInGroup: { alert: [1, 'GroupedAlert'], groupInfo: [2, 'Group'] },
  [MAP_ENTRY]: { key: [1, STRING], value: [2, STRING] },
  Alert: {
    fingerprint: [1, UINT64],
    name: [2, STRING],
    labels: [3, MAP_ENTRY, 'repeated'],
    annotations: [4, MAP_ENTRY, 'repeated'],
    startsAt: [5, TIMESTAMP],
    endsAt: [6, TIMESTAMP],
    resolved: [7, BOOL],
  },
  GroupedAlert: { fingerprint: [1, UINT64], details: [2, 'Alert'] },
  Group: {
    groupKey: [1, STRING],
    groupLabels: [2, MAP_ENTRY, 'repeated'],
    groupId: [3, STRING],
    receiverName: [4, STRING],
    matchers: [5, 'Matcher', 'repeated'],
    groupUuid: [6, STRING],
  },
  Notification: {
    alerts: [1, 'GroupedAlert', 'repeated'],
    firingAlerts: [2, 'GroupedAlert', 'repeated'],
    resolvedAlerts: [3, 'GroupedAlert', 'repeated'],
    mutedAlerts: [4, 'GroupedAlert', 'repeated'],
    groupInfo: [5, 'Group'],
    repeatInterval: [6, DURATION],
    reason: [7, 'NotifyReason'],
    flushId: [8, UINT64],
    integration: [9, 'Integration'],
  },
  Integration: { name: [1, STRING], index: [2, UINT64] },
  Silence: {
    id: [1, STRING],
    matchers: [2, 'Matcher', 'repeated'],
    annotations: [3, MAP_ENTRY, 'repeated'],
    startsAt: [4, TIMESTAMP],
    endsAt: [5, TIMESTAMP],
    updatedAt: [6, TIMESTAMP],
    createdBy: [7, STRING],
    comment: [8, STRING],
    matcherSets: [9, 'MatcherSet', 'repeated'],
  },
  Matcher: {
    type: [1, 'MatcherType'],
    name: [2, STRING],
    pattern: [3, STRING],
    rendered: [4, STRING],
  },
  MatcherSet: { matchers: [1, 'Matcher', 'repeated'] },
  SilenceMuted: { silence: [1, 'Silence'], mutedAlert: [2, 'MutedAlert'] },
  MutedAlert: { labels: [1, MAP_ENTRY, 'repeated'], fingerprint: [2, UINT64] },
  InhibitionMuted: {
    inhibitRules: [1, 'InhibitRule', 'repeated'],
    mutedAlert: [2, 'MutedAlert'],
    inhibitingFingerprints: [3, UINT64, 'repeated'],
  },
  InhibitRule: {
    sourceMatchers: [1, 'Matcher', 'repeated'],
    targetMatchers: [2, 'Matcher', 'repeated'],
    equalLabels: [3, STRING, 'repeated'],
    name: [4, STRING],
  },
};

/** Descriptor of the `Event` message. Built at run time, so the build needs no code generator. */
export const EventSchema = buildEventSchema();

function buildEventSchema(): DescMessage {
  const imports = [file_google_protobuf_timestamp, file_google_protobuf_duration];
  const file = create(FileDescriptorProtoSchema, {
    name: 'events.proto',
    syntax: 'proto3',
    dependency: imports.map(({ proto }) => proto.name),
    enumType: Object.entries(ENUMS).map(([name, values]) => ({
      name,
      value: values.map((value, number) => ({ name: value, number })),
    })),
    messageType: Object.entries(MESSAGES).map(([name, fields]) => ({
      name,
      options: { mapEntry: name === MAP_ENTRY },
      field: Object.entries(fields).map(([jsonName, field]) => describeField(jsonName, field)),
    })),
  });
  const registry = createFileRegistry(file, (name) =>
    imports.find(({ proto }) => proto.name === name),
  );
  const schema = registry.getMessage('Event');
  if (schema === undefined) throw new Error('invalid event schema: expected a message named Event');
  return schema;
}

function describeField(jsonName: string, [number, type, label]: Field): FieldDescriptorProto {
  return create(FieldDescriptorProtoSchema, {
    name: jsonName.replace('@', ''),
    jsonName,
    number,
    label: label === 'repeated' ? REPEATED : OPTIONAL,
    ...(typeof type === 'string'
      ? { type: type in ENUMS ? ENUM : MESSAGE, typeName: `.${type}` }
      : { type }),
  });
}
