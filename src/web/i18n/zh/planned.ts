export const planned = {
  'planned.text': '在扩展配置文件中或通过 API 定义。',
  'planned.none': '没有计划静默',
  'planned.next': '接下来的时间',
  'planned.never': '一年内没有',
  'planned.open': '计划存在期间',
  'planned.skip': '跳过这一次',
  'planned.skipTitle': '跳过这一次静默？',
  'planned.skipText':
    '这段时间内，匹配的告警将照常通知。此操作无法撤销，但可以另行创建静默。其他时间不受影响。',
  'planned.skipConfirm': '跳过',
  'planned.replaced': '已替换',
  'planned.skipped': '已跳过',
  'planned.skippedNow': '已跳过：{name} 的这次时段内将照常通知',
};
