import { Controller, Get, Header, Query } from '@nestjs/common';
import { ALERTMANAGER_VERSION } from '../../base/build-info.ts';
import { type GoJson, goJson } from '../../base/encoding/go-json.ts';
import { TimeFormatter } from '../../base/time/time-format.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { ClusterStatus } from '../../cluster/cluster.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import { MatcherParser } from '../../labels/matchers/matcher-parser.ts';
import { ActiveReceivers } from '../../generation/active-receivers.ts';
import { Endpoint } from '../http/endpoint.ts';
import type { QueryValues } from '../http/query-string.ts';
import { ServerInfo } from '../server-info.ts';
import { parseMatchers } from './alert-query.ts';

@Controller('api/v2')
export class GeneralController {
  constructor(
    private readonly server: ServerInfo,
    private readonly parser: MatcherParser,
    private readonly activeReceivers: ActiveReceivers,
    private readonly config: ActiveConfig,
    private readonly cluster: ClusterConnection,
  ) {}

  @Get('status')
  @Header('content-type', 'application/json')
  @Endpoint({ summary: 'Get the status of the server and its cluster', role: 'viewer' })
  status(): Buffer {
    const { startedAtMs, build, nodeVersion } = this.server;
    const status = {
      cluster: clusterView(this.cluster.status),
      config: { original: this.config.current.configText },
      uptime: new TimeFormatter().millis(startedAtMs, undefined),
      versionInfo: {
        branch: build.branch,
        buildDate: build.buildDate,
        buildUser: '',
        goVersion: nodeVersion,
        revision: build.revision,
        version: ALERTMANAGER_VERSION,
        tocsinVersion: build.version,
      },
    };
    return Buffer.from(`${goJson(status)}\n`);
  }

  @Get('receivers')
  @Header('content-type', 'application/json')
  @Endpoint({ summary: 'List receivers', role: 'viewer' })
  receivers(@Query() query: QueryValues): Buffer {
    const matchers = parseMatchers(
      query['receiver_matchers'],
      (input) => this.parser.parseMatcher(input, 'api'),
      'failed to parse receiver_matchers param: ',
    );
    const found = Array.from(this.activeReceivers.labels).filter(([, labels]) =>
      matchers.every((matcher) => matcher.matches(labels)),
    );
    const views = found.map(([name, labels]) => ({ labels: new Map(labels.entries()), name }));
    return Buffer.from(`${goJson(views)}\n`);
  }
}

function clusterView({ name, peers, status }: ClusterStatus): GoJson {
  return { name, peers: peers.map(({ address, name }) => ({ address, name })), status };
}
