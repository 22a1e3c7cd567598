// Worker thread for history writes and queries.
import { workerData } from 'node:worker_threads';
import { stackOf } from '../../base/errors.ts';
import { NodeClock } from '../../base/node/node-clock.ts';
import { postNotice, serveRequests } from '../../base/node/worker-server.ts';
import { RejectedDataError } from '../../state/write-errors.ts';
import { HistoryFile, type HistoryFileOptions } from './history-file.ts';
import type { Reply, Request } from './requests.ts';

const file = new HistoryFile(workerData as HistoryFileOptions, new NodeClock(), postNotice);

function handle({ method, argument }: Request): Reply {
  try {
    const call = file[method].bind(file) as (argument: unknown) => unknown;
    return { kind: 'done', result: call(argument) };
  } catch (error) {
    // Error classes do not survive the thread boundary.
    if (error instanceof RejectedDataError)
      return { kind: 'rejected', reason: error.message, stack: stackOf(error) };
    throw error;
  }
}

serveRequests({ handle, close: () => file.close() });
