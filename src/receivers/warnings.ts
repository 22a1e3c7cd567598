// The history stores the warnings of a notification as one English text, joined by "; ". The notifiers write that text
// and the API parses it with the same table. Stored history outlives a release: add to `LEGACY` when changing a text.
import { quoteMeta } from '../base/go-quote.ts';

/** `%s` stands for the detail. */
const FORMATS = {
  alerts_omitted: 'Message exceeds the size limit; alerts omitted (%s)',
  values_truncated: 'Message exceeds the size limit; long labels and annotations truncated',
  template_failed: 'template failed: %s',
  unrecognized_response: 'unrecognized response: %s',
  sent_as_plain_text: 'sent as plain text: %s',
  recipients_not_reached: 'not reached: %s',
  chat_migrated: 'group migrated to a supergroup; update chat_id to %s',
  update_failed: 'failed to update the first message: %s',
  thread_copy_failed: 'failed to copy the message to its thread: %s',
} as const;

export type WarningCode = keyof typeof FORMATS;

export interface Warning {
  readonly code: WarningCode | 'other';
  /** The variable part, such as a count or a service's error; the whole text for `other`. */
  readonly detail: string;
}

const LEGACY: readonly (readonly [WarningCode, string])[] = [
  [
    'alerts_omitted',
    'A message has no room for all alerts: the others are counted in its last line (%s)',
  ],
];

const KNOWN = [...(Object.entries(FORMATS) as [WarningCode, string][]), ...LEGACY].map(
  ([code, format]) => {
    const [prefix = '', suffix = ''] = format.split('%s').map(quoteMeta);
    // A detail at the end may contain "; ", so it extends to the next known warning.
    const rest = format.endsWith('%s') ? '' : '(?:; (.*))?';
    return { code, prefix, pattern: new RegExp(`^${prefix}(.*?)${suffix}${rest}$`, 's') };
  },
);
const BEFORE_KNOWN = new RegExp(`; (?=${KNOWN.map(({ prefix }) => prefix).join('|')})`);

export function formatWarning(code: WarningCode, detail = ''): string {
  return FORMATS[code].replace('%s', () => detail);
}

export function parseWarnings(text: string): readonly Warning[] {
  return text.split(BEFORE_KNOWN).flatMap((part): Warning[] => {
    for (const { code, pattern } of KNOWN) {
      const [, detail, rest] = pattern.exec(part) ?? [];
      if (detail === undefined) continue;
      return rest === undefined
        ? [{ code, detail }]
        : [
            { code, detail },
            { code: 'other', detail: rest },
          ];
    }
    return [{ code: 'other', detail: part }];
  });
}
