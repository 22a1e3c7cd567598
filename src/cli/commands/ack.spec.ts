import { describe, expect, it, jest } from '@jest/globals';
import { runTestCli } from '../testing/run-cli.ts';

describe('tocsin ack', () => {
  it('accepts an alert name before the matchers', async () => {
    const fetch = jest.fn<typeof globalThis.fetch>().mockResolvedValue(Response.json([]));
    await runTestCli(['ack', '磁盘已满', 'team=~db|web'], { fetch });
    const filters = fetch.mock.calls.map(([url]) => (url as URL).searchParams.getAll('filter'));
    expect(filters).toEqual([['alertname="磁盘已满"', 'team=~"db|web"']]);
  });

  it.each([
    [['', 'team=db'], 'invalid matcher "": expected LABEL=VALUE'],
    [['A', 'B'], 'invalid matcher "B": expected LABEL=VALUE'],
    [['{}'], 'invalid matchers "{}": expected at least one matcher'],
    [['A', '--for=soon'], 'invalid --for "soon": expected a duration'],
    [['A', '--withdraw=1'], 'specify either matchers, --take-over, --update or --withdraw'],
    [['--update=1'], '--update requires --for or --comment'],
  ])('rejects %j with exit code 2', async (args, message) => {
    const result = await runTestCli(['ack', ...args]);
    expect(result).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
  });
});
