import { Get } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import { ConfigReloader } from '../../../config/reloader.ts';
import { History } from '../../../history/history.ts';
import { Acknowledgements } from '../../../on-call/acknowledgements/acknowledgements.ts';
import { Silences } from '../../../muting/silences/silences.ts';
import { type ChangesResponse, changesResponseSchema } from '../../../contract/status.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ServerInfo } from '../../server-info.ts';
import { StorageStatus } from '../../storage-status.ts';
import { AlertChanges } from '../alerts/alert-changes.ts';
import { ExtController } from '../common/ext-controller.ts';

@ExtController('changes')
export class ChangesController {
  constructor(
    private readonly alertChanges: AlertChanges,
    private readonly silences: Silences,
    private readonly history: History,
    private readonly acknowledgements: Acknowledgements,
    private readonly reloader: ConfigReloader,
    private readonly cluster: ClusterConnection,
    private readonly storage: StorageStatus,
    private readonly server: ServerInfo,
    private readonly clock: Clock,
  ) {}

  @Get()
  @Endpoint({
    summary: 'Poll for changes',
    role: 'viewer',
    description: 'Cheap enough to call every few seconds.',
    response: changesResponseSchema,
  })
  get(): ChangesResponse {
    const database = this.cluster.database?.state.status;
    const { unsaved } = this.storage;
    return {
      now: toTimestamp(this.clock.now()),
      process: String(this.server.startedAtMs),
      alerts: this.alertChanges.version,
      silences: this.silences.version,
      acknowledgements: this.acknowledgements.version,
      flushes: this.history.version,
      config: this.reloader.loads,
      ...(database?.kind === 'away' && { databaseAwaySince: toTimestamp(database.sinceMs) }),
      ...(unsaved && { unsaved }),
    };
  }
}
