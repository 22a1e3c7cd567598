import { Get } from '@nestjs/common';
import { BasicUsers } from '../../../access/basic-users.ts';
import { AlertStore } from '../../../alerts/alert-store.ts';
import { AlertSharing } from '../../../alerts/sharing/alert-sharing.ts';
import { Clock } from '../../../base/clock.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import { healthReport } from '../../../cluster/health/health-report.ts';
import { ActiveConfig } from '../../../config/active-config.ts';
import { ChangedFiles } from '../../../config/changed-files.ts';
import { ConfigDrift } from '../../../config/config-drift.ts';
import { ConfigReloader } from '../../../config/reloader.ts';
import { invalidTeamFiles } from '../../../config/teams/invalid-team-files.ts';
import { AlertLookup } from '../../../explain/alert-lookup.ts';
import { ExplainService } from '../../../explain/explain.service.ts';
import { Silences } from '../../../muting/silences/silences.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import type { DatabaseStatus } from '../../../state/shared/shared-state.ts';
import { type StatusResponse, statusResponseSchema } from '../../../contract/status.ts';
import { ButtonConnections } from '../../../on-call/responding/buttons/button-connections.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ServerInfo } from '../../server-info.ts';
import { StorageStatus } from '../../storage-status.ts';
import { ExtController } from '../common/ext-controller.ts';
import { HistoryService } from '../../../explain/history/history.service.ts';

@ExtController('status')
export class StatusController {
  constructor(
    private readonly alerts: AlertLookup,
    private readonly store: AlertStore,
    private readonly silences: Silences,
    private readonly historyService: HistoryService,
    private readonly explain: ExplainService,
    private readonly groups: ActiveGroups,
    private readonly config: ActiveConfig,
    private readonly reloader: ConfigReloader,
    private readonly changedFiles: ChangedFiles,
    private readonly basicUsers: BasicUsers,
    private readonly drift: ConfigDrift,
    private readonly cluster: ClusterConnection,
    private readonly sharing: AlertSharing,
    private readonly storage: StorageStatus,
    private readonly buttons: ButtonConnections,
    private readonly server: ServerInfo,
    private readonly clock: Clock,
  ) {}

  @Get()
  @Endpoint({
    summary: 'Get the status of the server',
    role: 'viewer',
    response: statusResponseSchema,
  })
  async get(): Promise<StatusResponse> {
    const buttons = await this.buttons.status();
    const changedFiles = await this.changedFiles.find();
    const webFileError = this.basicUsers.fileError();
    const { lastReceivedAtMs } = this.store;
    const nowMs = this.clock.now();
    const { build, nodeVersion, startedAtMs } = this.server;
    const { configText, loadedAtMs } = this.config.current;
    const { lastLoad, teams } = this.reloader;
    const invalidTeams = invalidTeamFiles(teams);
    const { name, ...cluster } = this.cluster.status;
    const database = this.cluster.database?.state.status;
    const { problems, unsaved } = this.storage;
    return {
      now: toTimestamp(nowMs),
      startedAt: toTimestamp(startedAtMs),
      version: {
        version: build.version,
        revision: build.revision,
        branch: build.branch,
        buildDate: build.buildDate,
        node: nodeVersion,
      },
      config: {
        text: configText,
        loadedAt: toTimestamp(loadedAtMs),
        ...(changedFiles.length > 0 && { changedFiles }),
        ...(webFileError !== undefined && { webFileError }),
        ...(invalidTeams.length > 0 && { invalidTeamFiles: invalidTeams }),
        lastReload: {
          at: toTimestamp(lastLoad.atMs),
          ...(lastLoad.error === undefined ? {} : { error: lastLoad.error }),
        },
      },
      cluster: { ...cluster, ...(name === undefined ? {} : { name }) },
      ...this.#clusterFields(),
      ...(database !== undefined && { database: databaseView(database) }),
      storage: { problems, ...(unsaved && { unsaved }) },
      ...(buttons.length > 0 && { buttons }),
      alerts: this.alerts.firing().length,
      ...(lastReceivedAtMs !== undefined && { lastAlertAt: toTimestamp(lastReceivedAtMs) }),
      ...(await this.explain.heldAlerts()),
      groups: [...this.groups.current.all()].length,
      silences: this.silences.countByState(nowMs),
      history: await this.historyService.sizeIfAvailable(),
    };
  }

  #clusterFields(): Pick<StatusResponse, 'clusterHealth' | 'loadBalancing'> {
    const { cluster } = this.cluster;
    if (cluster === undefined) return {};
    const { obstacles, declinedCount } = this.sharing;
    const { isUnjoined } = cluster.configuredPeers;
    return {
      clusterHealth: healthReport({
        cluster,
        differentConfigOf: (member) => this.drift.differenceOf(member),
        clock: this.clock,
      }),
      loadBalancing: {
        safe: obstacles.length === 0 && !isUnjoined,
        obstacles,
        ...(declinedCount > 0 && { declinedAlerts: declinedCount }),
        ...(isUnjoined && { unjoined: true }),
      },
    };
  }
}

function databaseView(status: DatabaseStatus): NonNullable<StatusResponse['database']> {
  if (status.kind === 'ready') return { status: 'ready' };
  return { status: 'away', since: toTimestamp(status.sinceMs), error: status.reason };
}
