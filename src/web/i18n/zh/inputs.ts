export const inputs = {
  'matchers.example': 'severity="critical"',
  'matchers.edit': '编辑',
  'matchers.remove': '移除',
  'matchers.proposals': '候选',
  'matchers.wrongAt': '{what}（第 {n} 列）',
  'matchers.wrong.name': '此处应为标签名',
  'matchers.wrong.operator': '此处应为 =、!=、=~ 或 !~',
  'matchers.wrong.value': '此处应为值',
  'matchers.wrong.quote': '缺少结束引号',
  'matchers.wrong.separator': '两个匹配器之间应有逗号',
  'matchers.wrong.brace': '花括号必须包住整个列表',
  'matchers.wrong.regexp': '不是有效的正则表达式',

  'labels.filter': '按此标签过滤',
};
