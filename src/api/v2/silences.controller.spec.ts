import { describe, expect, it } from '@jest/globals';
import type { FastifyReply } from 'fastify';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import { stub } from '../../base/testing/stub.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import type { AuditEvent } from '../../history/history-event.ts';
import type { History } from '../../history/history.ts';
import { createMatcherParser } from '../../labels/matchers/matcher-parser.ts';
import type { PlannedSilenceReconciler } from '../../muting/planned-silences/reconciler.ts';
import { openSilences, type SilencesOptions } from '../../muting/silences/testing/a-silence.ts';
import { Caller, type CallerOptions } from '../access/caller.ts';
import { Audit } from '../../audit/audit.ts';
import type { AuditDetail } from '../../contract/audit.ts';
import { ApiError } from '../http/api-error.ts';
import { SilenceAuthorizer } from './silence-authorizer.ts';
import { SilencesController } from './silences.controller.ts';

const NOW = 1500;
const BODY = JSON.stringify({
  matchers: [{ name: 'a', value: 'b', isRegex: false }],
  startsAt: '1970-01-01T00:00:01Z',
  endsAt: '1970-01-01T00:00:09Z',
  createdBy: 'me',
  comment: 'c',
});

function open(over: SilencesOptions = {}): ReturnType<typeof openSilences> & {
  readonly controller: SilencesController;
  readonly audited: readonly AuditEvent[];
} {
  const parts = openSilences(over);
  const { silences, logger } = parts;
  const clock = new ManualClock(NOW);
  const audited: AuditEvent[] = [];
  const history = {
    audited: async (event: AuditEvent) => void audited.push(event),
  } as unknown as History;
  const audit = new Audit(history, testFlags(), clock, new MemoryLogger());
  return {
    ...parts,
    audited,
    controller: new SilencesController(
      silences,
      new SilenceAuthorizer(silences, stub<PlannedSilenceReconciler>({})),
      createMatcherParser('utf8'),
      audit,
      clock,
      logger,
      new TimeSlices(clock),
    ),
  };
}

function anonymousCaller(headers: Readonly<Record<string, string>> = {}): Caller {
  const socket = stub<CallerOptions['request']['socket']>({ remoteAddress: '::ffff:10.0.0.1' });
  return new Caller({
    request: { headers, socket },
    identity: undefined,
    permissions: undefined,
    rules: undefined,
    reject: (status, message) => ApiError.plain(status, message),
  });
}

const CALLER = anonymousCaller();

/** The part of a reply that the controller uses. */
class Reply {
  status = 200;
  code(status: number): void {
    this.status = status;
  }
  type(): void {
    // The acceptance tests check the content type.
  }
  get asReply(): FastifyReply {
    return this as unknown as FastifyReply;
  }
}

async function rejection(response: Promise<unknown>): Promise<ApiError> {
  return response.then(
    () => {
      throw new Error('was accepted');
    },
    (error: unknown) => error as ApiError,
  );
}

describe('POST of a silence', () => {
  it('responds once the silence is on disk', async () => {
    const { controller, journal } = open();
    journal.hold();
    let hasResponded = false;
    const response = controller.post(BODY, CALLER).finally(() => (hasResponded = true));
    await new Promise(setImmediate);
    expect(hasResponded).toBe(false);
    journal.release();
    expect((await response).toString()).toBe('{"silenceID":"s1"}\n');
    expect(journal.records.has('s1')).toBe(true);
  });

  it.each<[string, Partial<SilencesOptions>, string]>([
    ['there are too many', { maxSilences: 1 }, 'exceeded maximum number of silences: 1 (limit: 1)'],
    [
      'it is too large',
      { maxSizeBytes: 1 },
      'silence exceeded maximum size: 2 bytes (limit: 1 bytes)',
    ],
  ])('returns 400 if %s', async (_, over, message) => {
    const { controller } = open(over);
    await controller.post(BODY, CALLER);
    const { status, body } = await rejection(controller.post(BODY.replace('"c"', '"cc"'), CALLER));
    expect([status, body]).toEqual([400, `${JSON.stringify(message)}\n`]);
  });
});

describe('the log', () => {
  it.each([
    [BODY.replace('09Z', '01Z'), 1],
    ['{}', 0],
    ['not JSON', 0],
  ])('for a rejection of %s has %d lines', async (body, lines) => {
    const { controller, logger } = open();
    await rejection(controller.post(body, CALLER));
    expect(logger.lines).toHaveLength(lines);
  });
});

describe('DELETE of a silence', () => {
  it('returns 404 without a body for an unknown silence', async () => {
    const reply = new Reply();
    await open().controller.expire('x', CALLER, reply.asReply);
    expect(reply.status).toBe(404);
  });
});

describe('the audit', () => {
  it('records the state before and after, the user and the client address', async () => {
    const { controller, audited } = open();
    await controller.post(BODY, CALLER);
    const longer = JSON.stringify({
      ...JSON.parse(BODY),
      id: 's1',
      endsAt: '1970-01-01T00:00:19Z',
    });
    await controller.post(longer, CALLER);
    await controller.expire('s1', CALLER, new Reply().asReply);
    await controller.expire('s1', CALLER, new Reply().asReply);
    const entries = audited.map(({ by, action, target, detail }) => {
      const { address, unverified, before, after } = JSON.parse(detail) as AuditDetail;
      return [action, target, by, address, unverified, before?.endsAt, after?.endsAt];
    });
    const from = ['10.0.0.1', true];
    expect(entries).toEqual([
      ['silence created', 's1', 'me', ...from, undefined, '1970-01-01T00:00:09.000Z'],
      [
        'silence changed',
        's1',
        '',
        ...from,
        '1970-01-01T00:00:09.000Z',
        '1970-01-01T00:00:19.000Z',
      ],
      [
        'silence expired',
        's1',
        '',
        ...from,
        '1970-01-01T00:00:19.000Z',
        '1970-01-01T00:00:01.500Z',
      ],
    ]);
  });

  it('attributes edits to the author header or a new createdBy, never to the creator', async () => {
    const { controller, audited } = open();
    const caller = anonymousCaller({ 'x-tocsin-author': 'ann' });
    const edit = (changes: object): Promise<unknown> =>
      controller.post(JSON.stringify({ ...JSON.parse(BODY), ...changes }), caller);
    await edit({});
    await edit({ id: 's1', comment: 'd' });
    await edit({ id: 's1', matchers: [{ name: 'a', value: 'c', isRegex: false }] });
    await edit({
      id: 's2',
      matchers: [{ name: 'a', value: 'c', isRegex: false }],
      createdBy: 'bob',
    });
    expect(audited.map(({ action, by }) => `${action} by ${by}`)).toEqual([
      'silence created by me',
      'silence changed by ann',
      'silence expired by ann',
      'silence created by ann',
      'silence changed by bob',
    ]);
  });

  it('prefers the signed-in user to the author header', async () => {
    const audited: AuditEvent[] = [];
    const history = stub<History>({ audited: async (event) => void audited.push(event) });
    const audit = new Audit(history, testFlags(), new ManualClock(NOW), new MemoryLogger());
    const identity = { kind: 'basic', id: 'bob', name: 'bob', groups: [] } as const;
    await audit.record(
      { identity, address: undefined, authorHeader: 'ann' },
      { action: 'silence expired', target: 's1' },
    );
    expect(audited).toMatchObject([{ by: 'bob' }]);
  });

  it('attributes a recreated silence to the author header, not to its first creator', async () => {
    const { controller, audited } = open();
    const caller = anonymousCaller({ 'x-tocsin-author': 'ann' });
    await controller.post(BODY, caller);
    await controller.expire('s1', caller, stub<FastifyReply>({}));
    await controller.post(JSON.stringify({ ...JSON.parse(BODY), id: 's1' }), caller);
    expect(audited.at(-1)).toMatchObject({ action: 'silence created', target: 's2', by: 'ann' });
  });
});
