import { Get } from '@nestjs/common';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { ClusterReloadStatus } from '../../../config/cluster-reload-status.ts';
import { unavailablePeersField } from '../../../explain/history/unavailable-peers.ts';
import {
  type ReloadFailuresResponse,
  reloadFailuresResponseSchema,
} from '../../../contract/status.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';

@ExtController('reload-failures')
export class ReloadFailuresController {
  constructor(private readonly reloadStatus: ClusterReloadStatus) {}

  @Get()
  @Endpoint({
    summary: 'List the replicas whose last reload failed',
    role: 'viewer',
    response: reloadFailuresResponseSchema,
  })
  async list(): Promise<ReloadFailuresResponse> {
    const { failures, unavailablePeers } = await this.reloadStatus.read();
    return {
      failures: failures.map(({ atMs, loadedAtMs, ...failure }) => ({
        ...failure,
        at: toTimestamp(atMs),
        loadedAt: toTimestamp(loadedAtMs),
      })),
      ...unavailablePeersField(unavailablePeers),
    };
  }
}
