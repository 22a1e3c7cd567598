interface TypeDocs {
  readonly intro: string;
  /** Descriptions by field or method name. */
  readonly members: Readonly<Record<string, string>>;
}

/** Descriptions of the template data by type name, for docs/reference/templates.md. */
export const DATA_DOCS: Readonly<Record<string, TypeDocs>> = {
  Data: {
    intro: 'The value of `.` in a notification template.',
    members: {
      Receiver:
        'Name of the receiver. As in Alertmanager, regular expression metacharacters are escaped.',
      Status: '`firing` if any alert is firing, otherwise `resolved`.',
      Alerts: 'The alerts in the notification.',
      GroupKey: "Identifies the group, like a webhook's `groupKey`. Not in Alertmanager 0.35.",
      NotificationReason:
        'Why the notification is sent, such as `first notification`, `new alerts added` or `repeat interval elapsed`.',
      GroupLabels: 'The `group_by` labels, with their values for this group.',
      CommonLabels: 'Labels that have the same value in all alerts.',
      CommonAnnotations: 'Annotations that have the same value in all alerts.',
      RouteLabels:
        "The route's `labels`. Tocsin adds `ack_url` for [acknowledgement links](../guides/acknowledgements.md#acknowledge-from-a-notification), and `follow_up` and `follow_up_of` in an [escalation](../guides/escalation.md).",
      ExternalURL: 'The value of `--web.external-url`.',
    },
  },
  Alerts: {
    intro: 'A list of [`Alert`](#alert).',
    members: {
      Firing: 'The firing alerts.',
      Resolved: 'The resolved alerts.',
      Changed:
        'The alerts whose status this integration has not yet accepted. In a repeat, or if that is unknown, all alerts. [Tocsin only](../guides/templates.md#list-only-the-changed-alerts).',
    },
  },
  Alert: {
    intro:
      "Times have the methods of Go's [`time.Time`](https://pkg.go.dev/time#Time), such as `.Format` and `.Unix`.",
    members: {
      Status: '`firing` or `resolved`.',
      Labels: 'The labels that identify the alert.',
      Annotations: 'Descriptive text, such as `summary` and `runbook_url`.',
      StartsAt: 'When the alert started firing.',
      EndsAt: 'When the alert resolved. The zero time while it is firing.',
      GeneratorURL: 'Link to the origin of the alert, such as a Prometheus expression.',
      Fingerprint: 'Hash of the labels.',
    },
  },
  KV: {
    intro:
      'A map of labels or annotations. Read a value as `.Labels.severity`; a missing name gives an empty string.',
    members: {
      SortedPairs: 'The entries sorted by name, with `alertname` first.',
      Remove: 'A copy without the given names.',
      Names: 'The names, in the order of `.SortedPairs`.',
      Values: 'The values, in the order of `.SortedPairs`.',
      String: 'The entries as `name=value`, separated by commas.',
    },
  },
  Pairs: {
    intro: 'A list of [`Pair`](#pair).',
    members: {
      Names: 'The names.',
      Values: 'The values.',
      String: 'The pairs as `name=value`, separated by commas.',
    },
  },
  Pair: {
    intro: 'One label or annotation.',
    members: { Name: 'Its name.', Value: 'Its value.' },
  },
  Strings: {
    intro: 'A list of strings.',
    members: { Join: 'Joins the strings with a separator.' },
  },
};
