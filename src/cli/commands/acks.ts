import type {
  AcknowledgementsResponse,
  AcknowledgementView,
} from '../../contract/acknowledgements.ts';
import { CLIENT_FLAGS, expectObject, withClient } from '../api-client.ts';
import { defineCommand } from '../command.ts';
import { FORMAT_FLAG } from '../common-flags.ts';
import { jsonLine, labelPairs, pluralize, printable } from '../text.ts';
import { localRfc3339 } from '../times.ts';
import { formatInclusions, formatUntil, formatUpdate } from './acknowledgement-text.ts';

/** `tocsin acks`. */
export const acks = defineCommand({
  summary: 'List acknowledgements, oldest first.',
  description: 'JSON output is the response of GET /api/ext/v1/acknowledgements.',
  flags: {
    ended: { description: 'List expired, withdrawn and resolved acknowledgements instead.' },
    format: FORMAT_FLAG,
    ...CLIENT_FLAGS,
  },
  run: async (flags, _args, context) => {
    const path = `/api/ext/v1/acknowledgements${flags.ended ? '?state=ended' : ''}`;
    const response = await withClient(flags, context, (client) => client.request('GET', path));
    if (flags.format === 'json') context.io.out(jsonLine(response));
    else {
      const { acknowledgements } = expectObject<AcknowledgementsResponse>(
        response,
        'acknowledgements',
      );
      context.io.out(acknowledgements.map(formatEntry).join('') || 'No acknowledgements.\n');
    }
    return 0;
  },
});

/** A summary line, then one line per alert and per update. */
function formatEntry(acknowledgement: AcknowledgementView): string {
  const { id, state, by, at, alerts, firing, page, comment, updates = [] } = acknowledgement;
  // The server does not track the alerts of an ended acknowledgement; they may still be firing.
  const { included = 0 } = acknowledgement;
  const total =
    included === 0 ? pluralize(alerts, 'alert') : `${alerts} acknowledged, ${included} included`;
  const active = included === 0 ? `${firing} of ${alerts} firing` : `${firing} firing (${total})`;
  const count = state === 'ended' ? total : active;
  const suffix = comment === '' ? '' : `: ${printable(comment)}`;
  const columns = [id, printable(by), localRfc3339(at), formatEnd(acknowledgement), count];
  const lines = page.map(({ labels: { alertname = '', ...others }, included: isIncluded }) => {
    const note = isIncluded === true ? ' (included)' : '';
    return `  ${printable([alertname, ...labelPairs(others)].join(' '))}${note}\n`;
  });
  const more = firing > page.length ? `  and ${firing - page.length} more\n` : '';
  const history = updates.map(
    (each) => `  ${localRfc3339(each.at)}  ${printable(formatUpdate(each))}\n`,
  );
  return `${columns.join('  ')}${suffix}\n${lines.join('')}${more}${formatInclusions(acknowledgement)}${history.join('')}`;
}

function formatEnd({ until, withdrawnAt }: AcknowledgementView): string {
  if (withdrawnAt !== undefined) return `withdrawn ${localRfc3339(withdrawnAt)}`;
  return formatUntil(until);
}
