import { CodedError } from '../../base/errors.ts';
import { type EscalationPreview, MAX_ESCALATED_ALERTS } from '../../contract/incident-actions.ts';
import { obstacleText } from '../../contract/reassignments.ts';
import { recipientName } from '../../contract/recipient-names.ts';
import { CLIENT_FLAGS, expectObject, withClient } from '../api-client.ts';
import { defineCommand, UsageError } from '../command.ts';
import { currentUser } from '../current-user.ts';
import { alertFilters, matchingAlerts } from '../matching-alerts.ts';
import { pluralize, printable } from '../text.ts';

const PATH = '/api/ext/v1/escalations';

export const escalate = defineCommand({
  summary: 'Notify the next escalation step of firing alerts now, or reassign them.',
  description:
    'If the alerts are acknowledged, or a user has already escalated or reassigned them, prints the effect and fails until you confirm it with --preview. Repeating a command therefore does not advance a second step.',
  args: [
    {
      syntax: '<matcher...>',
      description: 'Label matchers (=, !=, =~, !~). The first may be an alert name.',
    },
  ],
  flags: {
    by: {
      valueName: 'name',
      description: 'Requester, whose own steps are skipped. Defaults to the current OS user.',
    },
    to: {
      valueName: 'name',
      description: 'Reassign the alerts to this schedule or person instead of the next step.',
    },
    note: { valueName: 'text', description: 'With --to: a note for the page.' },
    'dry-run': { description: 'Only print the effect, and a preview ID on the last line.' },
    preview: {
      valueName: 'id',
      description: 'Escalate exactly as this --dry-run showed, or fail. Safe to retry.',
    },
    ...CLIENT_FLAGS,
  },
  examples: [
    'tocsin escalate DiskFull instance=db-1',
    'tocsin escalate DiskFull --dry-run',
    "tocsin escalate DiskFull --to=db --note='Replica lag'",
  ],
  run: async (flags, args, context) => {
    if (args.length === 0) throw new UsageError('specify an alert name or matchers');
    const { to, note } = flags;
    if (note !== undefined && to === undefined) throw new UsageError('--note requires --to');
    const verb = to === undefined ? 'Escalated' : 'Reassigned';
    const isDryRun = flags['dry-run'];
    const filters = alertFilters(args);
    const output = await withClient(flags, context, async (client) => {
      const alerts = (await matchingAlerts(client, filters)).map(({ fingerprint }) => fingerprint);
      if (alerts.length > MAX_ESCALATED_ALERTS)
        throw new CodedError(
          'invalid',
          `${alerts.length} alerts match: add matchers to select at most ${MAX_ESCALATED_ALERTS}`,
        );
      const by = flags.by ?? currentUser();
      const confirm = (preview: string): Promise<unknown> =>
        client.request('POST', PATH, { alerts, preview, by, to, note });
      if (flags.preview !== undefined && !isDryRun) {
        await confirm(flags.preview);
        return `${verb} as previewed.\n`;
      }
      const preview = expectObject<EscalationPreview>(
        await client.request('POST', `${PATH}/preview`, {
          alerts,
          by,
          to,
        }),
        'recipients',
      );
      if (preview.to !== undefined && preview.obstacle !== undefined) {
        const text = printable(obstacleText(preview.obstacle, preview.to));
        // The user may be repeating a command that has succeeded.
        if (preview.obstacle === 'current' && !isDryRun) return `${text}\n`;
        throw new CodedError('conflict', text);
      }
      if (preview.recipients.length === 0)
        throw new CodedError(
          'conflict',
          'nothing to escalate: the alerts are muted or have no next step that notifies somebody else',
        );
      if (isDryRun) return `${formatPreview(preview)}${preview.id}\n`;
      // The user may be retrying after a lost response, or be unaware that a colleague has responded.
      if (
        preview.requested.length > 0 ||
        preview.acknowledgements.length > 0 ||
        preview.reassigned !== undefined
      ) {
        context.io.out(formatPreview(preview));
        throw new CodedError(
          'conflict',
          `not escalated: to confirm, repeat the command with --preview=${preview.id}`,
        );
      }
      await confirm(preview.id);
      return `${verb} ${formatStep(preview)}.\n`;
    });
    context.io.out(output);
    return 0;
  },
});

function formatStep({ alerts, recipients }: EscalationPreview): string {
  return `${pluralize(alerts.length, 'alert')} to ${namesOf(recipients)}`;
}

function namesOf(recipients: EscalationPreview['recipients']): string {
  return printable(recipients.map(recipientName).join(', '));
}

function formatPreview(preview: EscalationPreview): string {
  const { otherAlerts: redirected = 0, restarted = [] } = preview;
  const { to, reassigned } = preview;
  const lines = [
    reassigned === undefined
      ? []
      : printable(
          `Already reassigned to ${reassigned.to.name} by ${reassigned.by}${reassigned.hasReturned ? ', and returned' : ''}.`,
        ),
    ...preview.requested.map((each) => `Already escalated to ${printable(recipientName(each))}.`),
    `Would ${to === undefined ? 'escalate' : 'reassign'} ${formatStep(preview)}.`,
    ...(preview.takenFrom ?? []).map((name) => `Would stop the escalation of ${printable(name)}.`),
    ...preview.acknowledgements.map(({ by, otherAlerts }) => {
      const others =
        otherAlerts === 0 ? '' : `, which also covers ${pluralize(otherAlerts, 'other alert')}`;
      return `Would end the acknowledgement by ${printable(by)}${others}.`;
    }),
    redirected === 0
      ? []
      : `Would also escalate ${pluralize(redirected, 'other alert')}, instead of paging you again.`,
    restarted.length === 0 ? [] : `Would restart paging with ${namesOf(restarted)}.`,
  ];
  return `${lines.flat().join('\n')}\n`;
}
