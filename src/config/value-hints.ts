import type { Issue } from '../base/schema/schema.ts';
import type { Path } from './problem.ts';

export const RECIPIENTS_EXAMPLE = "'ops@example.org, dba@example.org'";
export const SENDER_EXAMPLE = "'Alerts <alerts@example.org>'";
export const LABEL_LIST_EXAMPLE = '[alertname, instance]';
export const LABEL_LIST_KEY = /^(?:route|inhibit_rules|expected_alerts)\b.*\.(?:group_by|equal)$/;

interface KeyExample {
  /** Matches a `keyPathOf`. */
  readonly key: RegExp;
  /** Valid YAML for the key. */
  readonly value: string;
  /** What to do instead of writing a list. */
  readonly forSeveral?: string;
}

const EXAMPLES: readonly KeyExample[] = [
  { key: /[._]matchers$/, value: `['team="db"']` },
  { key: /[._]match$/, value: '{ team: db }' },
  { key: /[._]match_re$/, value: "{ team: 'db|web' }" },
  { key: LABEL_LIST_KEY, value: LABEL_LIST_EXAMPLE },
  {
    key: /^route\b.*\.receiver$/,
    value: 'db',
    forSeveral: 'add a child route with continue: true for each',
  },
  { key: /\.email_configs\.to$/, value: RECIPIENTS_EXAMPLE },
  { key: /\.email_configs\.from$|^global\.smtp_from$/, value: SENDER_EXAMPLE },
  { key: /\.email_configs\.headers$/, value: "{ Subject: 'Disk full' }" },
  { key: /\.email_configs$/, value: '[{ to: ops@example.org }]' },
  { key: /\.webhook_configs$/, value: "[{ url: 'https://example.org/alerts' }]" },
  {
    key: /\.webhook_configs\.url$/,
    value: "'https://example.org/alerts'",
    forSeveral: 'add an entry to webhook_configs for each',
  },
  {
    key: /_configs\.(?:title|text|message|description|html|headers\.[Ss]ubject)$/,
    value: "'[{{ .Status }}] {{ .CommonLabels.alertname }}'",
  },
  { key: /\.time_intervals\.times$/, value: "[{ start_time: '09:00', end_time: '17:00' }]" },
  { key: /\.time_intervals\.weekdays$/, value: "['monday:friday']" },
  { key: /^templates$/, value: "['templates/*.tmpl']" },
];

/** For keys without an example, by the end of the error message. Quoting a real list would load with another meaning. */
const SHAPES = [
  ['!!map into a list', 'start each list item on its own line with "- "'],
  ['into a list', 'put the items in [ ], separated by commas'],
  ['!!seq into a mapping', 'expected "key: value" lines, without "- " before them'],
  ['!!seq into string', 'expected a single value; quote it only if "[" is part of the text'],
  [
    '!!map into string',
    'expected a single value; quote it only if "{" or ": " is part of the text',
  ],
] as const;

/** A path without its list indices, such as `route.routes.matchers`. */
export function keyPathOf(path: Path): string {
  return path.filter((part) => typeof part === 'string').join('.');
}

/** The remedy for a value of the wrong type or an invalid matcher; otherwise empty. */
export function valueHint({ code, message, path }: Issue): string {
  if (code !== 'wrong_kind' && code !== 'matcher.syntax') return '';
  const keyPath = keyPathOf(path);
  const example = EXAMPLES.find(({ key }) => key.test(keyPath));
  if (example === undefined) {
    const [, shape] = SHAPES.find(([end]) => message.endsWith(end)) ?? [];
    return shape === undefined ? '' : ` (${shape})`;
  }
  const { value, forSeveral } = example;
  const key = keyPath.slice(keyPath.lastIndexOf('.') + 1);
  const several = forSeveral === undefined ? '' : `; for several, ${forSeveral}`;
  return ` (for example, ${key}: ${value}${several})`;
}
