import { randomBytes } from 'node:crypto';
import { CodedError } from '../../base/errors.ts';
import type { PagePreview, PageResponse } from '../../contract/incident-actions.ts';
import { recipientName } from '../../contract/recipient-names.ts';
import type { Recipient } from '../../contract/recipients.ts';
import { CLIENT_FLAGS, expectObject, withClient } from '../api-client.ts';
import { defineCommand, UsageError } from '../command.ts';
import { currentUser } from '../current-user.ts';
import { printable } from '../text.ts';

export const page = defineCommand({
  summary: 'Page the team of an on-call schedule.',
  description:
    "Creates an alert with the schedule's page_labels, which fires until it is resolved. Fails if the alert would be muted or reach no integration. The last line of the output is its fingerprint.",
  args: [
    { syntax: '[schedule]', description: 'Name of the schedule.' },
    { syntax: '[message...]', description: 'What the team needs to know.' },
  ],
  flags: {
    by: { valueName: 'name', description: 'Author. Defaults to the current OS user.' },
    id: {
      valueName: 'id',
      description: 'ID of the page, so that a retry does not page again. Random by default.',
    },
    'dry-run': { description: 'Only print who would be notified first.' },
    resolve: { valueName: 'fingerprint', description: 'Resolve this page instead.' },
    ...CLIENT_FLAGS,
  },
  examples: [
    'tocsin page ops "Checkout is down, join the incident call"',
    'tocsin page ops --dry-run',
  ],
  run: async (flags, [schedule = '', ...words], context) => {
    const { resolve, by = currentUser(), id = randomBytes(8).toString('hex') } = flags;
    const isDryRun = flags['dry-run'];
    const message = words.join(' ').trim();
    const isValid =
      resolve === undefined
        ? schedule !== '' && (isDryRun || message !== '')
        : schedule === '' && !isDryRun;
    if (!isValid) throw new UsageError('specify either a schedule and a message, or --resolve');
    const path = `/api/ext/v1/schedules/${encodeURIComponent(schedule)}/pages`;
    const output = await withClient(flags, context, async (client) => {
      if (resolve !== undefined) {
        await client.request('POST', `/api/ext/v1/alerts/${encodeURIComponent(resolve)}/resolve`, {
          by,
        });
        return 'Resolved.\n';
      }
      if (isDryRun)
        return formatPreview(
          expectObject<PagePreview>(await client.request('GET', `${path}/preview`), 'recipients'),
        );
      const { fingerprint, recipients } = expectObject<PageResponse>(
        await client.request('POST', path, {
          id,
          message,
          by,
        }),
        'recipients',
      );
      return `${recipients.length === 0 ? 'This page already exists' : `Paging ${namesOf(recipients)}`}.\n${fingerprint}\n`;
    });
    context.io.out(output);
    return 0;
  },
});

function formatPreview({ recipients, mutedBy }: PagePreview): string {
  if (recipients.length > 0) return `Would page ${namesOf(recipients)}.\n`;
  throw new CodedError(
    'conflict',
    `the page would ${mutedBy === undefined ? 'reach no integration' : `be muted (${mutedBy})`}`,
  );
}

function namesOf(recipients: readonly Recipient[]): string {
  return printable(recipients.map(recipientName).join(', '));
}
