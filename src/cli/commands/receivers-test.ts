import { withoutErrorPage } from '../../contract/error-page.ts';
import { CLIENT_FLAGS, expectObject, withClient } from '../api-client.ts';
import { defineCommand, UsageError } from '../command.ts';
import { printable } from '../text.ts';

/** The test result of one integration. */
interface TestResult {
  readonly method?: string;
  readonly kind: string;
  readonly index: number;
  readonly status: string;
  readonly latencyMs: number;
  readonly message: string;
  readonly response: string;
}

/** `tocsin receivers test`. */
export const receiversTest = defineCommand({
  summary: 'Send a test notification to a receiver or a person.',
  description:
    'The server sends one alert named TocsinTest through each integration of the receiver, or each contact method of the person. It bypasses routes, silences and time intervals, and is not retried or recorded in the notification log. Exits with 1 if any integration fails.',
  args: [{ syntax: '<name>', description: 'Name of a receiver or a person.' }],
  flags: {
    ...CLIENT_FLAGS,
    method: { valueName: 'name', description: 'Test only this contact method of the person.' },
    'web.route-prefix': {
      valueName: 'prefix',
      description: "The server's route prefix, if the URL does not include it.",
    },
  },
  run: async (flags, [name = ''], context) => {
    if (name === '') throw new UsageError('the receiver name must not be empty');
    const prefix = (flags['web.route-prefix'] ?? '').split('/').filter((part) => part !== '');
    const path = ['', ...prefix, 'api/ext/v1/receivers', encodeURIComponent(name), 'test'];
    const query = flags.method === undefined ? '' : `?method=${encodeURIComponent(flags.method)}`;
    const { integrations: results } = expectObject<{
      readonly integrations: readonly TestResult[];
    }>(
      await withClient(flags, context, (client) => client.request('POST', path.join('/') + query)),
      'integrations',
    );
    const empty = 'The receiver has no integrations; nothing was sent.\n';
    context.io.out(results.map(formatResult).join('') || empty);
    return results.every(({ status }) => status === 'sent') ? 0 : 1;
  },
});

/** `webhook[0]  sent  12 ms  200: ok`, with any error on the next line. */
function formatResult(result: TestResult): string {
  const { method, kind, index, status, latencyMs, message, response } = result;
  const columns = [
    `${kind}[${index}]`,
    status,
    `${latencyMs} ms`,
    printable(withoutErrorPage(response)),
  ];
  if (method !== undefined) columns.unshift(printable(method));
  const error = message === '' ? '' : `    ${printable(withoutErrorPage(message))}\n`;
  return `${columns.join('  ').trimEnd()}\n${error}`;
}
