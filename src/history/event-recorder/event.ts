import type { Alert } from '../../alerts/alert.ts';
import type { InhibitRuleConfig } from '../../muting/inhibition/schema.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { FlushedAlert, NotificationReason } from '../../notify/notifier.ts';
import type { SilenceRecord } from '../../state/records/records.ts';
import type { Route } from '../../routing/tree/route.ts';

/** An aggregation group, by its route and its group labels. */
export interface EventGroup {
  readonly route: Route;
  readonly labels: Pairs;
}

/** A notification that an integration has sent. */
export interface SentNotification {
  readonly group: EventGroup;
  /** Changes when the group is recreated. */
  readonly groupUuid: string;
  /** The number of the flush within its group, starting at 1. */
  readonly flush: number;
  readonly reason: NotificationReason;
  readonly integration: string;
  readonly index: number;
  /** All unmuted alerts of the group, including resolved ones that the integration does not send. */
  readonly unmuted: readonly FlushedAlert[];
  readonly muted: readonly FlushedAlert[];
}

/** Event payload. `kind` is Alertmanager's event type, as in its metrics and, in camel case, its JSON. */
export type EventData =
  | {
      readonly kind: 'alertmanager_startup_event';
      readonly version: string;
      readonly buildContext: string;
    }
  | { readonly kind: 'alertmanager_shutdown_event' }
  | { readonly kind: 'alert_created'; readonly alert: Alert }
  | {
      readonly kind: 'alert_grouped' | 'alert_resolved';
      readonly alert: Alert;
      readonly group: EventGroup;
    }
  | { readonly kind: 'notification'; readonly notification: SentNotification }
  | { readonly kind: 'silence_created' | 'silence_updated'; readonly silence: SilenceRecord }
  | {
      readonly kind: 'silence_muted_alert';
      readonly silence: SilenceRecord;
      readonly labels: LabelSet;
    }
  | {
      readonly kind: 'inhibition_muted_alert';
      /** Undefined if the inhibition ended before the event was built. */
      readonly rule: InhibitRuleConfig | undefined;
      /** The fingerprint of an alert that inhibits, hexadecimal. */
      readonly source: string;
      readonly labels: LabelSet;
    };

export type EventKind = EventData['kind'];

/** A queued event. */
export interface RecordedEvent {
  /** Wall-clock milliseconds. */
  readonly atMs: number;
  /** Position of this replica; 0 without a cluster. */
  readonly clusterPosition: number;
  readonly data: EventData;
}
