import type { Report } from '../../base/schema/schema.ts';
import type { ReceiverConfig } from '../schema.ts';

const MESSAGE =
  '.AnswerURL, .StatusURL and .TwiML need acknowledge.link_key_file, which signs the URL';

interface Sections {
  readonly acknowledge: { readonly linkKeyFile: string | undefined };
  readonly receivers: readonly ReceiverConfig[];
  readonly contactMethods: readonly { readonly name: string }[];
}

/** `contacts` are the receivers that the contact methods expand to. */
export function checkLinkKey(
  { acknowledge, receivers, contactMethods }: Sections,
  contacts: readonly ReceiverConfig[],
  report: Report,
): void {
  if (acknowledge.linkKeyFile !== undefined) return;
  const check = (section: string, position: number, receiver?: ReceiverConfig): void => {
    if (
      receiver?.integrations.some(
        (each) =>
          each.kind === 'http' && (each.config.acceptsKeyPress || each.config.reportsOutcome),
      )
    )
      report(MESSAGE, { path: [section, position, 'http_configs'] });
  };
  for (const [i, receiver] of receivers.entries()) check('receivers', i, receiver);
  for (const [i, { name }] of contactMethods.entries()) {
    const sample = contacts.find(({ contact }) => contact?.method === name);
    check('contact_methods', i, sample);
  }
}
