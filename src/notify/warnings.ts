import type { NotificationWarning } from '../contract/history.ts';

/** The message of each warning code. `%s` stands for the detail. */
const FORMATS: Readonly<Record<NotificationWarning['code'], string>> = {
  alerts_omitted: 'Message exceeds the size limit; alerts omitted (%s)',
  values_truncated: 'Message exceeds the size limit; long labels and annotations truncated',
  template_failed: 'template failed: %s',
  unrecognized_response: 'unrecognized response: %s',
  sent_as_plain_text: 'sent as plain text: %s',
  recipients_not_reached: 'not reached: %s',
  chat_migrated: 'group migrated to a supergroup; update chat_id to %s',
  update_failed: 'failed to update the first message: %s',
  thread_copy_failed: 'failed to copy the message to its thread: %s',
  other: '%s',
};

/** The English text, for logs and API clients that do not translate the codes. */
export function formatWarnings(warnings: readonly NotificationWarning[], separator = '; '): string {
  return warnings
    .map(({ code, detail }) => FORMATS[code].replace('%s', () => detail))
    .join(separator);
}
