import { describe, expect, it } from '@jest/globals';
import type { EscalationPreview } from '../../contract/incident-actions.ts';
import { type CliResult, runTestCli } from '../testing/run-cli.ts';

const PREVIEW: EscalationPreview = {
  id: '1-a',
  alerts: ['f'],
  recipients: [{ receiver: 'director' }],
  requested: [],
  acknowledgements: [],
};

async function escalate(
  changes: Partial<EscalationPreview>,
  ...flags: readonly string[]
): Promise<CliResult & { readonly confirmed: readonly unknown[] }> {
  const confirmed: unknown[] = [];
  const args = ['escalate', 'Down', '--by=ada', '--alertmanager.url=http://tocsin.test', ...flags];
  const result = await runTestCli(args, {
    fetch: async (url, init) => {
      const request = new Request(url, init);
      if (request.method === 'GET')
        return Response.json({ page: [{ counts: { total: 1 }, alerts: [{ fingerprint: 'f' }] }] });
      if (request.url.endsWith('/preview')) return Response.json({ ...PREVIEW, ...changes });
      confirmed.push(await request.json());
      return new Response(undefined, { status: 204 });
    },
  });
  return { ...result, confirmed };
}

describe('tocsin escalate', () => {
  const confirmed = [{ alerts: ['f'], preview: '1-a', by: 'ada' }];

  it('escalates an unanswered alert immediately', async () => {
    expect(await escalate({})).toMatchObject({
      out: 'Escalated 1 alert to director.\n',
      confirmed,
    });
  });

  it('reassigns with a note, and succeeds without a request when it is repeated', async () => {
    const to = { kind: 'team', name: 'db' } as const;
    expect(await escalate({ to }, '--to=db', '--note=lag')).toMatchObject({
      out: 'Reassigned 1 alert to director.\n',
      confirmed: [{ ...confirmed[0], to: 'db', note: 'lag' }],
    });
    expect(await escalate({ to, obstacle: 'current', recipients: [] }, '--to=db')).toMatchObject({
      code: 0,
      out: 'nothing to reassign: db already has the alerts\n',
      confirmed: [],
    });
  });

  it.each<[string, Partial<EscalationPreview>, string]>([
    ['escalated', { requested: [{ receiver: 'lead' }] }, 'Already escalated to lead.'],
    [
      'acknowledged',
      {
        acknowledgements: [{ id: 'a', by: 'bob', otherAlerts: 2 }],
        otherAlerts: 2,
        restarted: [{ receiver: 'chat' }],
      },
      'by bob, which also covers 2 other alerts.\nWould also escalate 2 other alerts, instead of paging you again.\nWould restart paging with chat.',
    ],
  ])('requires --preview for an alert that is already %s', async (_state, changes, line) => {
    expect(await escalate(changes)).toEqual({
      code: 1,
      out: expect.stringContaining(line),
      err: expect.stringContaining('--preview=1-a'),
      confirmed: [],
    });
    expect(await escalate(changes, '--preview=1-a')).toMatchObject({ code: 0, confirmed });
  });
});
