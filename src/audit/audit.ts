import { Injectable } from '@nestjs/common';
import { type Identity, subjectOf } from '../access/identity.ts';
import { Clock } from '../base/clock.ts';
import { messageOf } from '../base/errors.ts';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { formatRfc3339Millis } from '../base/time/time-format.ts';
import type { ConfigReloader } from '../config/reloader.ts';
import { History } from '../history/history.ts';
import type { SilenceChange, SilenceListener } from '../muting/silences/silences.ts';
import { nsToMs, type SilenceRecord } from '../state/records/records.ts';
import { type AuditAction, describeAction } from '../contract/audit-actions.ts';
import type { AuditDetail, AuditedState, AuditEntry } from '../contract/audit.ts';

/** Characters of a before or after state in a log line. */
const MAX_LOGGED_LENGTH = 2000;

export interface AuditedOperation extends Pick<
  AuditEntry,
  'action' | 'target' | 'before' | 'after'
> {
  /** The user named in the request body. Used only if the request is not authenticated; defaults to `X-Tocsin-Author`. */
  readonly claimedUser?: string;
}

/** The client of a request, as its audit entry records it. */
export interface AuditedCaller {
  /** Undefined for an anonymous client. */
  readonly identity: Identity | undefined;
  readonly address: string | undefined;
  /** The unverified name in `X-Tocsin-Author`, or empty. */
  readonly authorHeader: string;
}

type Reloader = Pick<ConfigReloader, 'hashes' | 'hasAccessControl' | 'reload'>;

const ACTIONS: Readonly<Record<SilenceChange, AuditAction>> = {
  'create silence': 'silence created',
  'update silence': 'silence changed',
  'expire silence': 'silence expired',
};

/** Writes the audit log to the history and to the server log. */
@Injectable()
export class Audit {
  constructor(
    private readonly history: History,
    private readonly flags: Flags,
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {}

  /** Resolves once the entry is stored or storing it has failed. */
  record(
    caller: AuditedCaller,
    { claimedUser = '', ...operation }: AuditedOperation,
  ): Promise<void> {
    const { identity, address } = caller;
    return this.#write(identity?.name ?? (claimedUser || caller.authorHeader), operation, {
      ...(identity === undefined ? { unverified: true } : {}),
      ...(identity === undefined || (identity.kind === 'basic' && identity.name === identity.id)
        ? {}
        : { subject: subjectOf(identity) }),
      ...(address === undefined ? {} : { address }),
    });
  }

  /** Records an operation without a request, such as a planned silence or a reload by signal. */
  recordSystem(by: string, operation: Omit<AuditedOperation, 'claimedUser'>): Promise<void> {
    return this.#write(by, operation, {});
  }

  /**
   * Runs `change` and records each silence that it creates, updates or expires. `edited` is the stored silence that the
   * request edits or recreates.
   */
  async recordSilenceChanges<T>(
    caller: AuditedCaller,
    change: (listener: SilenceListener) => Promise<T>,
    edited?: SilenceRecord,
  ): Promise<T> {
    const writes: Promise<void>[] = [];
    let original = edited;
    const result = await change((record, kind, previous) => {
      // An edit that replaces a silence expires the old one first.
      original ??= previous;
      // Editing or expiring keeps `createdBy`, which then says nothing about who made the request.
      const isNamed = kind !== 'expire silence' && record.createdBy !== original?.createdBy;
      const claimedUser = isNamed ? record.createdBy : '';
      writes.push(
        this.record(caller, { ...silenceOperation(record, kind, previous), claimedUser }),
      );
    });
    await Promise.all(writes);
    return result;
  }

  /** Reloads the configuration and records the outcome. Without a caller, the cause is SIGHUP. @throws the reload error */
  async reload(reloader: Reloader, caller?: AuditedCaller): Promise<void> {
    const before = configState(reloader);
    const recordReload = (after: AuditedState): Promise<void> => {
      const target = this.flags.configFile;
      const operation = { action: 'configuration reloaded', target, before, after } as const;
      return caller === undefined
        ? this.recordSystem('SIGHUP', operation)
        : this.record(caller, operation);
    };
    try {
      await reloader.reload();
    } catch (error) {
      await recordReload({ ...before, error: messageOf(error) });
      throw error;
    }
    await recordReload(configState(reloader));
  }

  #write(
    by: string,
    { action, target, before, after }: Omit<AuditedOperation, 'claimedUser'>,
    from: Pick<AuditEntry, 'unverified' | 'subject' | 'address'>,
  ): Promise<void> {
    const { history, clock, logger } = this;
    logger.info(describeAction(action, after?.error), {
      by,
      ...from,
      target,
      before: forLog(before),
      after: forLog(after),
    });
    const detail: AuditDetail = {
      ...from,
      ...(before === undefined ? {} : { before }),
      ...(after === undefined ? {} : { after }),
    };
    const text = JSON.stringify(detail);
    return history.audited({ kind: 'audit', atMs: clock.now(), by, action, target, detail: text });
  }
}

export function silenceOperation(
  record: SilenceRecord,
  change: SilenceChange,
  previous: SilenceRecord | undefined,
): AuditedOperation {
  return {
    action: ACTIONS[change],
    target: record.id,
    after: silenceState(record),
    ...(previous === undefined ? {} : { before: silenceState(previous) }),
  };
}

function silenceState(record: SilenceRecord): AuditedState {
  const { matcherSets, startsAtNs, endsAtNs, createdBy, comment, annotations } = record;
  return {
    matcherSets,
    startsAt: formatRfc3339Millis(nsToMs(startsAtNs), undefined),
    endsAt: formatRfc3339Millis(nsToMs(endsAtNs), undefined),
    createdBy,
    comment,
    annotations,
  };
}

function forLog(state: AuditedState | undefined): string | undefined {
  const text = state && JSON.stringify(state);
  return text !== undefined && text.length > MAX_LOGGED_LENGTH
    ? `${text.slice(0, MAX_LOGGED_LENGTH)}…`
    : text;
}

function configState({ hashes, hasAccessControl }: Reloader): AuditedState {
  if (hashes === undefined) return {};
  const { main, extensions } = hashes;
  return {
    hash: String(main),
    ...(extensions !== 0 && { extensionsHash: String(extensions) }),
    accessControl: hasAccessControl,
  };
}
