import { formatTime } from '../../go/time/format.ts';
import type { GoTime } from '../../go/time/go-time.ts';

/** All results are plain text. Arguments such as names, times and durations are already formatted. */
export const EN = {
  /** Links, buttons and fixed sentences. The default email reads them with `tocsinCaptions`. */
  captions: {
    acknowledge: 'Acknowledge',
    runbook: 'Runbook',
    silence: 'Silence',
    silenceAlert: 'Silence alert',
    source: 'Source',
    takeOver: 'Take over',
    viewAlerts: 'View alerts',
    viewAcknowledgements: 'View acknowledgements',
    sentBy: 'Sent by',
    firing: 'Firing',
    new: 'New',
    acknowledged: 'Acknowledged',
    resolved: 'Resolved',
    expired: 'No longer reported',
    truncated:
      'Message truncated: no more than 500 firing and 500 resolved alerts are listed here.',
  },
  /** In brackets at the start of a title. */
  tags: { firing: 'FIRING', resolved: 'RESOLVED', expired: 'EXPIRED' },
  /** The state or severity of an alert, within a line. */
  states: {
    firing: 'firing',
    new: 'new',
    acknowledged: 'acknowledged',
    resolved: 'resolved',
    expired: 'no longer reported',
    critical: 'critical',
    warning: 'warning',
    info: 'info',
    other: 'other',
  },
  /** `state` is one of `states`. */
  count: (alerts: number, state: string): string => `${alerts} ${state}`,
  more: (count: number): string => `… and ${count} more`,
  /** After the name in a title: the number of alerts with other names. */
  otherNames: (alerts: number): string => `+${alerts} more`,
  onCall: (people: string): string => `On call: ${people}`,
  sentenceSeparator: '. ',

  time: (time: GoTime): string => formatTime(time, 'Monday 2 January 15:04 MST'),
  day: (time: GoTime): string => formatTime(time, 'Monday 2 January'),
  since: (start: string): string => `Since ${start}`,
  period: (start: string, end: string): string => `From ${start} to ${end}`,
  expiry: (time: string): string =>
    `Last received ${time}, without a recovery. The sender may be down.`,

  missed: (alerts: string): string =>
    `Could not be delivered in time, and already ended: ${alerts}`,

  escalation: {
    /** `reason` is the route label `follow_up`, which is always in English. */
    from: (receiver: string, reason: string): string => `Escalated from ${receiver}: ${reason}`,
    unanswered: (people: string): string => `No answer from ${people}`,
    unreachable: (people: string): string => `Could not reach ${people}`,
  },

  digest: {
    groups: (count: number): string => `${count} alert groups`,
    moreGroups: (count: number): string => `… and ${count} more groups`,
    allAlerts: 'all alerts',
  },

  announcement: {
    acknowledgedTitle: (alerts: string, by: string): string => `[ACKNOWLEDGED] ${alerts} by ${by}`,
    endedTitle: (alerts: string): string => `[UNACKNOWLEDGED] ${alerts}`,
    escalatedTitle: (alerts: string, by: string): string => `[ESCALATED] ${alerts} by ${by}`,
    reassignedTitle: (alerts: string, to: string): string => `[REASSIGNED] ${alerts} to ${to}`,
    returnedTitle: (alerts: string, to: string): string => `[RETURNED] ${alerts} to ${to}`,
    handoverTitle: (schedule: string, alerts: string, by: string): string =>
      `[HANDOVER] You are on call for ${schedule}. Open: ${alerts}, acknowledged by ${by}`,
    alerts: (count: number, names: string): string => `${count} alerts (${names})`,
    unnamed: 'unnamed alert',
    /** An undefined `duration` lasts until the alerts resolve, here and below. */
    acknowledged: (by: string, alerts: string, duration: string | undefined): string =>
      `${by} acknowledged ${alerts} ${lasting('for', duration)}`,
    tookOver: (by: string, alerts: string, from: string, duration: string | undefined): string =>
      `${by} took over ${alerts} from ${from} ${lasting('for', duration)}`,
    handover: (by: string, alerts: string, duration: string | undefined): string =>
      `${alerts}: acknowledged by ${by} ${lasting('for another', duration)}`,
    escalated: (by: string, alerts: string, owner: string): string =>
      `${by} escalated ${alerts}, which ends the acknowledgement by ${owner}.`,
    ended: (alerts: string, owner: string, isWithdrawn: boolean): string =>
      `Still firing: ${alerts}. The acknowledgement by ${owner} ${isWithdrawn ? 'was withdrawn' : 'expired'}.`,
    reassigned: (by: string, alerts: string, from: string, to: string): string =>
      `${by} reassigned ${alerts} from ${from} to ${to}.`,
    givenBack: (by: string, alerts: string, from: string, to: string): string =>
      `${by} returned ${alerts} from ${from} to ${to}.`,
    returned: (alerts: string, from: string, to: string): string =>
      `${alerts} returned from ${from} to ${to} without an acknowledgement.`,
    includesNew: 'New alerts with the same name and severity do not escalate.',
    paged: (people: string): string => `Paged: ${people}`,
    comment: (text: string): string => `Comment: ${text}`,
  },
};

export type Translation = Readonly<typeof EN>;

function lasting(preposition: string, duration: string | undefined): string {
  return duration === undefined ? 'until resolved' : `${preposition} ${duration}`;
}
