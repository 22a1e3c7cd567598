import type { FlushView } from '../../../src/contract/history.ts';
import { ANY_FLUSH, HistoryService } from '../../../src/explain/history/history.service.ts';
import type { ReplicaProcess } from '../replica/replica-process.ts';

/** `GET /api/ext/v1/history?outcome=failed`. */
export async function failedFlushes({ app }: ReplicaProcess): Promise<readonly FlushView[]> {
  const query = { ...ANY_FLUSH, outcomes: ['failed'], limit: 1000 } as const;
  return (await app.get(HistoryService).flushes(query)).flushes;
}
