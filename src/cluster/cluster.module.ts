import { type DynamicModule, Module } from '@nestjs/common';
import { provideValue } from '../base/provide.ts';
import { ClusterConnection } from './cluster-connection.ts';

/**
 * Provides the connection to the other replicas: membership, the peer link, and the sending order and leases that
 * deduplicate notifications. The caller opens it, over sockets or over a simulated network.
 */
@Module({})
export class ClusterModule {
  static forRoot(connection: ClusterConnection): DynamicModule {
    return {
      module: ClusterModule,
      global: true,
      providers: [provideValue(ClusterConnection, connection)],
      exports: [ClusterConnection],
    };
  }
}
