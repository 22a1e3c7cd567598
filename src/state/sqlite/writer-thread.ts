// Worker thread for state writes, because each commit blocks on fsync.
import { workerData } from 'node:worker_threads';
import { NodeClock } from '../../base/node/node-clock.ts';
import { serveRequests } from '../../base/node/worker-server.ts';
import { SqliteWriter, type WriteRequest, type WriterOptions } from './writer.ts';

const writer = new SqliteWriter(workerData as WriterOptions, new NodeClock());
serveRequests({
  handle: (request: WriteRequest) => writer.handle(request),
  close: () => writer.close(),
});
