// Worker thread for state writes, because each commit blocks on fsync.
import { workerData } from 'node:worker_threads';
import { NodeClock } from '../../base/node/node-clock.ts';
import { postNotice, serveRequests } from '../../base/node/worker-server.ts';
import { type LogLine, SqliteWriter, type WriteRequest, type WriterOptions } from './writer.ts';

const writer = new SqliteWriter(workerData as WriterOptions, new NodeClock(), {
  info: (message, fields) => postNotice({ level: 'info', message, fields } satisfies LogLine),
  error: (message, fields) => postNotice({ level: 'error', message, fields } satisfies LogLine),
});
serveRequests({
  handle: (request: WriteRequest) => writer.handle(request),
  close: () => writer.close(),
});
