import { CodedError } from '../../base/errors.ts';
import { type EscalationPreview, MAX_ESCALATED_ALERTS } from '../../contract/incident-actions.ts';
import { recipientName } from '../../contract/recipient-names.ts';
import { CLIENT_FLAGS, withClient } from '../api-client.ts';
import { defineCommand, UsageError } from '../command.ts';
import { currentUser } from '../current-user.ts';
import { alertFilters, matchingFingerprints } from '../matching-alerts.ts';
import { pluralize, printable } from '../text.ts';

const PATH = '/api/ext/v1/escalations';

export const escalate = defineCommand({
  summary: 'Notify the next escalation step of firing alerts now.',
  description:
    'Ends their acknowledgements. Each run advances one step, unless it repeats the same --preview.',
  args: [
    {
      syntax: '<matcher...>',
      description: 'Label matchers (=, !=, =~, !~). The first may be an alert name.',
    },
  ],
  flags: {
    by: { valueName: 'name', description: 'Author. Defaults to the current OS user.' },
    'dry-run': { description: 'Only print the effect, and a preview ID on the last line.' },
    preview: {
      valueName: 'id',
      description: 'Escalate exactly as this --dry-run showed, or fail. Safe to retry.',
    },
    ...CLIENT_FLAGS,
  },
  examples: ['tocsin escalate DiskFull instance=db-1', 'tocsin escalate DiskFull --dry-run'],
  run: async (flags, args, context) => {
    if (args.length === 0) throw new UsageError('specify an alert name or matchers');
    const isDryRun = flags['dry-run'];
    const filters = alertFilters(args);
    const output = await withClient(flags, context, async (client) => {
      const alerts = await matchingFingerprints(client, filters);
      if (alerts.length > MAX_ESCALATED_ALERTS)
        throw new CodedError(
          'invalid',
          `${alerts.length} alerts match: add matchers to select at most ${MAX_ESCALATED_ALERTS}`,
        );
      const confirm = (preview: string): Promise<unknown> =>
        client.request('POST', PATH, { alerts, preview, by: flags.by ?? currentUser() });
      if (flags.preview !== undefined && !isDryRun) {
        await confirm(flags.preview);
        return 'Escalated as previewed.\n';
      }
      const preview = (await client.request('POST', `${PATH}/preview`, {
        alerts,
      })) as EscalationPreview;
      if (preview.recipients.length === 0)
        throw new CodedError(
          'conflict',
          'nothing to escalate: the alerts are muted or have no next step',
        );
      if (isDryRun) return `${formatEffect(preview, 'Would escalate', 'Would end')}${preview.id}\n`;
      if (preview.acknowledgements.some(({ otherAlerts }) => otherAlerts > 0))
        throw new CodedError(
          'conflict',
          'not escalated: this would end the acknowledgement of other alerts too; review with --dry-run, then confirm with --preview',
        );
      await confirm(preview.id);
      return formatEffect(preview, 'Escalated', 'Ended');
    });
    context.io.out(output);
    return 0;
  },
});

function formatEffect(
  { alerts, recipients, acknowledgements }: EscalationPreview,
  escalateVerb: string,
  endVerb: string,
): string {
  const lines = [
    `${escalateVerb} ${pluralize(alerts.length, 'alert')} to ${recipients.map(recipientName).join(', ')}.`,
    ...acknowledgements.map(({ by, otherAlerts }) => {
      const others =
        otherAlerts === 0 ? '' : `, which also covers ${pluralize(otherAlerts, 'other alert')}`;
      return `${endVerb} the acknowledgement by ${by}${others}.`;
    }),
  ];
  return lines.map((line) => `${printable(line)}\n`).join('');
}
