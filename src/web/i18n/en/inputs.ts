export const inputs = {
  'matchers.example': 'severity="critical"',
  'matchers.edit': 'Edit',
  'matchers.remove': 'Remove',
  'matchers.proposals': 'Suggestions',
  'matchers.wrongAt': '{what} (column {n})',
  'matchers.wrong.name': 'Expected a label name',
  'matchers.wrong.operator': 'Expected =, !=, =~ or !~',
  'matchers.wrong.value': 'Expected a value',
  'matchers.wrong.quote': 'Missing closing quote',
  'matchers.wrong.separator': 'Expected a comma',
  'matchers.wrong.brace': 'Braces must enclose the whole list',
  'matchers.wrong.regexp': 'Invalid regular expression',

  'labels.filter': 'Filter by this label',
} as const;
