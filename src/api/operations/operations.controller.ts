import { Controller, Get, Header, HttpCode, Post, Res } from '@nestjs/common';
import { Registry } from '@prometheus-io/client';
import type { FastifyReply } from 'fastify';
import { Clock } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { ConfigReloader } from '../../config/reloader.ts';
import { printMetrics } from '../../telemetry/print-metrics.ts';
import type { Caller } from '../access/caller.ts';
import { CurrentCaller } from '../access/current-caller.decorator.ts';
import { Audit } from '../../audit/audit.ts';
import { IGNORED_BODY } from '../http/body-limits.ts';
import { Endpoint } from '../http/endpoint.ts';

const PLAIN = 'text/plain; charset=utf-8';

@Controller()
export class OperationsController {
  constructor(
    private readonly reloader: ConfigReloader,
    private readonly audit: Audit,
    private readonly cluster: ClusterConnection,
    private readonly registry: Registry,
    private readonly clock: Clock,
  ) {}

  @Get('-/healthy')
  @Header('content-type', PLAIN)
  @Endpoint({ summary: 'Liveness probe', role: 'public', access: 'probe', allowHead: true })
  healthy(): string {
    return 'OK';
  }

  @Get('-/ready')
  @Header('content-type', PLAIN)
  @Endpoint({ summary: 'Readiness probe', role: 'public', access: 'probe', allowHead: true })
  ready(@Res({ passthrough: true }) reply: FastifyReply): string {
    if (!this.reloader.isLoaded) {
      void reply.code(503);
      return 'Starting';
    }
    if (!this.cluster.isReady) {
      void reply.code(503);
      return 'Catching up with peers';
    }
    const status = this.cluster.database?.state.status;
    // Still ready without the database, because senders must be able to deliver alerts.
    if (status?.kind !== 'away') return 'OK';
    const since = new Date(status.sinceMs).toISOString();
    return `OK, but the database has been unreachable since ${since}; notifications continue, and changes are written to it later`;
  }

  @Post('-/reload')
  @HttpCode(200)
  @Endpoint({ summary: 'Reload the configuration', role: 'reloader', bodyLimits: IGNORED_BODY })
  async reload(@CurrentCaller() caller: Caller, @Res() reply: FastifyReply): Promise<void> {
    try {
      await this.audit.reload(this.reloader, caller);
      await reply.send();
    } catch (error) {
      // The error may quote the configuration, which the reloader role alone must not read.
      const { permissions } = caller;
      const mayRead =
        permissions === undefined || permissions.has('sender') || permissions.has('viewer');
      await reply
        .code(500)
        .type(PLAIN)
        .send(`failed to reload config: ${mayRead ? messageOf(error) : 'see the server log'}\n`);
    }
  }

  @Get('metrics')
  @Endpoint({ summary: 'Prometheus metrics', role: ['viewer', 'sender'] })
  async metrics(@Res() reply: FastifyReply): Promise<void> {
    await reply.type(this.registry.contentType).send(await printMetrics(this.registry, this.clock));
  }
}
