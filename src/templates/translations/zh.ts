import { formatTime } from '../../go/time/format.ts';
import type { GoTime } from '../../go/time/go-time.ts';
import type { Translation } from './en.ts';

/** Simplified Chinese, with the terms of the web UI. */
export const ZH: Translation = {
  captions: {
    acknowledge: '确认',
    runbook: '处理手册',
    silence: '静默',
    silenceAlert: '静默此告警',
    source: '来源',
    takeOver: '接手',
    viewAlerts: '查看告警',
    viewAcknowledgements: '查看确认',
    sentBy: '来自',
    firing: '触发中',
    new: '新增',
    acknowledged: '已确认',
    resolved: '已恢复',
    expired: '已停止上报',
    truncated: '消息已截断：最多列出 500 条触发中和 500 条已恢复的告警。',
  },
  tags: { firing: '触发中', resolved: '已恢复', expired: '已过期' },
  states: {
    firing: '触发中',
    new: '新增',
    acknowledged: '已确认',
    resolved: '已恢复',
    expired: '已停止上报',
    critical: '严重',
    warning: '警告',
    info: '提示',
    other: '其他',
  },
  count: (alerts, state) => `${alerts} 条${state}`,
  more: (count) => `… 以及另外 ${count} 条`,
  otherNames: (alerts) => `及另外 ${alerts} 条`,
  onCall: (people) => `值班：${people}`,
  sentenceSeparator: '。',

  time: (time) => `${day(time)} ${formatTime(time, '15:04 MST')}`,
  day,
  since: (start) => `开始于 ${start}`,
  period: (start, end) => `${start} 至 ${end}`,
  expiry: (time) => `最后一次收到：${time}。未收到恢复消息，发送方可能已宕机。`,

  missed: (alerts) => `未能及时送达，现已结束：${alerts}`,

  escalation: {
    from: (receiver, reason) => `由 ${receiver} 升级：${escalationReason(reason)}`,
    unanswered: (people) => `${people} 未响应`,
    unreachable: (people) => `无法联系到 ${people}`,
  },

  digest: {
    groups: (count) => `${count} 个告警分组`,
    moreGroups: (count) => `… 以及另外 ${count} 个分组`,
    allAlerts: '全部告警',
  },

  announcement: {
    acknowledgedTitle: (alerts, by) => `[已确认] ${alerts}，确认人 ${by}`,
    endedTitle: (alerts) => `[确认已结束] ${alerts}`,
    escalatedTitle: (alerts, by) => `[已升级] ${alerts}，操作人 ${by}`,
    reassignedTitle: (alerts, to) => `[已转派] ${alerts}，转派给 ${to}`,
    returnedTitle: (alerts, to) => `[已退回] ${alerts}，退回给 ${to}`,
    handoverTitle: (schedule, alerts, by) =>
      `[交班] 现在由你负责 ${schedule} 值班。仍在触发：${alerts}，确认人 ${by}`,
    alerts: (count, names) => `${count} 条告警（${names}）`,
    unnamed: '未命名告警',
    acknowledged: (by, alerts, duration) => `${by} 确认了 ${alerts}，${lasting(duration)}`,
    tookOver: (by, alerts, from, duration) =>
      `${by} 从 ${from} 接手了 ${alerts}，${lasting(duration)}`,
    handover: (by, alerts, duration) => `${alerts}：已由 ${by} 确认，${lasting(duration)}`,
    escalated: (by, alerts, owner) => `${by} 升级了 ${alerts}，${owner} 的确认随之结束。`,
    ended: (alerts, owner, isWithdrawn) =>
      `仍在触发：${alerts}。${owner} 的确认${isWithdrawn ? '已撤销' : '已过期'}。`,
    reassigned: (by, alerts, from, to) => `${by} 将 ${alerts} 从 ${from} 转派给了 ${to}。`,
    givenBack: (by, alerts, from, to) => `${by} 将 ${alerts} 从 ${from} 退回给了 ${to}。`,
    returned: (alerts, from, to) => `${alerts} 无人确认，已从 ${from} 退回给 ${to}。`,
    includesNew: '名称和严重程度相同的新告警不会升级。',
    paged: (people) => `已通知：${people}`,
    comment: (text) => `备注：${text}`,
  },
};

/** Translates the three forms that `withEscalationLabels` writes. Any other text is unchanged. */
function escalationReason(reason: string): string {
  return reason
    .replace(/^not acknowledged for (.+)/, '$1 内未确认')
    .replace(/^not delivered for (.+)/, '$1 内未送达')
    .replace(/^returned without an acknowledgement$/, '无人确认，已退回')
    .replace(/^reassigned by (.+?)(?:: (.+))?$/, (_all, by: string, note?: string) =>
      note === undefined ? `${by} 转派` : `${by} 转派：${note}`,
    )
    .replace(/^requested by (.+)/, '$1 手动升级');
}

function lasting(duration: string | undefined): string {
  return duration === undefined ? '恢复前有效' : `${duration} 后失效`;
}

function day(time: GoTime): string {
  return formatTime(time, `1月2日周${'日一二三四五六'.charAt(time.weekday)}`);
}
