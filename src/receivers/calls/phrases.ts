import type { Severity } from '../../contract/severity.ts';
import type { CallKind } from './call-links.ts';

export type SpokenLanguage = 'en' | 'zh';

const EN_SEVERITIES: Readonly<Record<Severity, string>> = {
  critical: 'Critical alert',
  warning: 'Warning',
  info: 'Informational alert',
  none: 'Alert',
};

const ZH_SEVERITIES: Readonly<Record<Severity, string>> = {
  critical: '严重告警',
  warning: '警告',
  info: '提示',
  none: '告警',
};

const alertsAre = (count: number): string => (count === 1 ? 'alert is' : 'alerts are');

const EN = {
  fullStop: '.',
  unnamed: 'unnamed',
  title: (name: string, object: string, namespace: string): string =>
    name + (object && ` on ${object}`) + (namespace && ` in namespace ${namespace}`),
  serviceAt: (service: string, host: string): string => `${service} at ${host}`,
  firing: (severity: Severity, name: string): string => `${EN_SEVERITIES[severity]}: ${name}.`,
  resolution: (name: string): string => `Resolved: ${name}.`,
  expiry: (name: string): string => `No longer reported: ${name}. The sender may be down.`,
  moreFiring: (count: number): string => `${count} more ${alertsAre(count)} firing.`,
  unanswered: (people: readonly string[]): string =>
    `${new Intl.ListFormat('en').format(people)} ${people.length === 1 ? 'was paged and has' : 'were paged and have'} not acknowledged.`,
  unreachable: (people: readonly string[]): string =>
    `${new Intl.ListFormat('en').format(people)} could not be reached.`,
  idEnding: (prefix: string, end: string): string => `${prefix} ending in ${end}`,
  escalatedBy: (by: string): string => `Escalated to you by ${by}.`,
  handover: (schedule: string, name: string, by: string): string =>
    `You are now on call for ${schedule}. ${name} is still firing, acknowledged by ${by}.`,
  test: 'This is a test call from your alerting system.',
  prompt: {
    page: 'Press 1 to acknowledge.',
    check: 'Press 1 to confirm.',
    test: 'Press 1 to confirm.',
  },
  inclusionPrompt:
    'Press 1 to acknowledge, or 2 to also include new alerts with the same name and severity.',
  failure: {
    page: 'Not acknowledged. Escalation continues.',
    check: 'Your shift could not be confirmed. Please tell your team.',
    test: 'The test was not confirmed.',
  },
  noKey: 'No key press was received. Goodbye.',
  wrongKey: 'Wrong key.',
  acknowledged: (count: number): string =>
    `Acknowledged ${count} ${count === 1 ? 'alert' : 'alerts'}.`,
  flap: (count: number): string =>
    `${count} ${alertsAre(count)} resolved for now, and will stay acknowledged if this is only a short flap.`,
  includesNew:
    'New alerts with the same name and severity are included until the incident or the acknowledgement ends.',
  alreadyAcknowledged: (by: string): string => `Already acknowledged by ${by}.`,
  reassigned: (holder: string): string =>
    `Not acknowledged: the alerts are now with ${holder}. Their escalation continues.`,
  resolved: 'The alerts have resolved.',
  expired: (count: number): string =>
    `${count} ${alertsAre(count)} no longer reported, without a recovery. The sender may be down.`,
  others: (count: number): string => `${count} other ${alertsAre(count)} not acknowledged.`,
  confirmed: 'Your shift is confirmed.',
  shiftChanged: 'This shift has changed or ended. There is nothing to confirm.',
  testSucceeded: 'The test succeeded.',
};

export type Phrases = Readonly<typeof EN>;

const ZH: Phrases = {
  fullStop: '。',
  unnamed: '未命名',
  title: (name, object, namespace) =>
    name + (object && `，涉及 ${object}`) + (namespace && `，命名空间 ${namespace}`),
  serviceAt: (service, host) => `${host} 上的 ${service}`,
  firing: (severity, name) => `${ZH_SEVERITIES[severity]}：${name}。`,
  resolution: (name) => `告警已恢复：${name}。`,
  expiry: (name) => `告警已停止上报：${name}。发送方可能已宕机。`,
  moreFiring: (count) => `另有 ${count} 条告警正在触发。`,
  unanswered: (people) => `已通知 ${people.join('、')}，但尚未确认。`,
  unreachable: (people) => `无法联系到 ${people.join('、')}。`,
  idEnding: (prefix, end) => `${prefix} 尾号 ${end}`,
  escalatedBy: (by) => `${by} 已将告警升级给你。`,
  handover: (schedule, name, by) =>
    `现在由你负责 ${schedule} 的值班。${name} 仍在触发，已由 ${by} 确认。`,
  test: '这是告警系统的测试电话。',
  prompt: { page: '确认请按 1。', check: '确认请按 1。', test: '确认请按 1。' },
  inclusionPrompt: '确认请按 1；确认并包含名称和严重程度相同的新告警，请按 2。',
  failure: {
    page: '确认失败，告警将继续升级。',
    check: '班次确认失败，请告知你的团队。',
    test: '测试未确认。',
  },
  noKey: '未收到按键，再见。',
  wrongKey: '按键有误。',
  acknowledged: (count) => `已确认 ${count} 条告警。`,
  flap: (count) => `${count} 条告警暂时已恢复；如果只是短暂抖动，确认仍然有效。`,
  includesNew: '在此确认或本次事件结束前，名称和严重程度相同的新告警也包含在内。',
  alreadyAcknowledged: (by) => `已由 ${by} 确认。`,
  reassigned: (holder) => `未确认：这些告警现由 ${holder} 负责，其升级将继续。`,
  resolved: '告警已恢复。',
  expired: (count) => `${count} 条告警已停止上报，未收到恢复消息，发送方可能已宕机。`,
  others: (count) => `还有 ${count} 条其他告警未确认。`,
  confirmed: '班次已确认。',
  shiftChanged: '该班次已变更或结束，无需确认。',
  testSucceeded: '测试成功。',
};

export const PHRASES: Readonly<Record<SpokenLanguage, Phrases>> = { en: EN, zh: ZH };

/** The sentences about acknowledged alerts that are not firing, each with a leading space. */
export function endedNote(
  {
    resolvedCount,
    expiredCount,
  }: { readonly resolvedCount: number; readonly expiredCount: number },
  phrases: Phrases,
): string {
  const flap = resolvedCount > 0 ? ` ${phrases.flap(resolvedCount)}` : '';
  return expiredCount > 0 ? `${flap} ${phrases.expired(expiredCount)}` : flap;
}

/** The reply to a press after all alerts have ended. It is an all-clear only if none has expired. */
export function endedReply(expiredCount: number, phrases: Phrases): string {
  return expiredCount > 0 ? phrases.expired(expiredCount) : phrases.resolved;
}

export function promptOf(
  { kind, offersInclusion }: { readonly kind: CallKind; readonly offersInclusion: boolean },
  phrases: Phrases,
): string {
  return offersInclusion ? phrases.inclusionPrompt : phrases.prompt[kind];
}
