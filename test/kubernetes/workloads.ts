// Alertmanager deployments as users have them. Each function returns the objects to apply.
import { SERVER_LABEL } from './namespace.ts';
import { CONFIG } from './trial.ts';

export const NAME = 'alertmanager';

/** What the guides change in a workload. */
export interface Settings {
  readonly image: string;
  readonly replicas: number;
  /** Sets `--dispatch.start-delay`. */
  readonly delaySeconds?: number | undefined;
  /** Applies only to a StatefulSet. */
  readonly minReadySeconds?: number | undefined;
  readonly extraArgs?: readonly string[];
  readonly resources?: object | undefined;
}

/** The parts of the server's container that differ between the workloads. */
interface Container {
  readonly args: readonly string[];
  readonly livenessProbe?: object;
  readonly readinessProbe: object;
}

const LABELS = { [SERVER_LABEL]: NAME };
const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '50Mi' } } };
const CONFIG_MAP = object('v1', 'ConfigMap', { data: { 'alertmanager.yml': CONFIG } });
const PATH_ARGS = [
  '--config.file=/etc/alertmanager/alertmanager.yml',
  '--storage.path=/alertmanager',
];

/** A handwritten Deployment with a volume. With the default strategy, the old pod stops only when the new one is ready. */
export function deployment(settings: Settings): readonly object[] {
  const container = { args: ['--cluster.listen-address='], readinessProbe: probe('/-/ready') };
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: NAME } }];
  return [
    CONFIG_MAP,
    object('v1', 'PersistentVolumeClaim', { spec: CLAIM }),
    object('apps/v1', 'Deployment', { spec: workloadSpec(settings, container, volumes) }),
  ];
}

/** The StatefulSet of the prometheus-community/alertmanager chart. */
export function chartStatefulSet(
  settings: Settings & { readonly isPersistent: boolean },
): readonly object[] {
  const clusterArgs = [
    '--cluster.advertise-address=[$(POD_IP)]:9094',
    '--cluster.listen-address=0.0.0.0:9094',
    ...peerArgs(settings.replicas),
  ];
  const container = {
    args: settings.replicas > 1 ? clusterArgs : [],
    livenessProbe: probe('/'),
    readinessProbe: probe('/'),
  };
  return statefulSet(settings, container, {
    podManagementPolicy: 'OrderedReady',
    publishNotReadyAddresses: false,
    isPersistent: settings.isPersistent,
  });
}

/** The StatefulSet of Prometheus Operator 0.93, without the sidecar that reloads the configuration. */
export function operatorStatefulSet(
  settings: Settings & { readonly forceEnableClusterMode: boolean },
): readonly object[] {
  const isClustered = settings.replicas > 1 || settings.forceEnableClusterMode;
  const timing = { timeoutSeconds: 3, failureThreshold: 10 };
  const container = {
    args: [
      '--data.retention=120h',
      `--cluster.listen-address=${isClustered ? '[$(POD_IP)]:9094' : ''}`,
      '--web.listen-address=:9093',
      '--web.route-prefix=/',
      '--cluster.peer-name=$(POD_NAME)',
      '--cluster.label=monitoring/main',
      ...peerArgs(settings.replicas),
      '--cluster.reconnect-timeout=5m',
    ],
    livenessProbe: { ...probe('/-/healthy'), ...timing },
    readinessProbe: { ...probe('/-/ready'), ...timing, initialDelaySeconds: 3, periodSeconds: 5 },
  };
  return statefulSet(settings, container, {
    podManagementPolicy: 'Parallel',
    publishNotReadyAddresses: true,
    isPersistent: true,
  });
}

function statefulSet(
  settings: Settings,
  container: Container,
  options: {
    readonly podManagementPolicy: string;
    readonly publishNotReadyAddresses: boolean;
    readonly isPersistent: boolean;
  },
): readonly object[] {
  const { podManagementPolicy, publishNotReadyAddresses, isPersistent } = options;
  const ports = [{ port: 9093 }];
  const spec = {
    ...workloadSpec(settings, container, isPersistent ? [] : [{ name: 'data', emptyDir: {} }]),
    serviceName: NAME,
    podManagementPolicy,
    minReadySeconds: settings.minReadySeconds ?? 0,
    volumeClaimTemplates: isPersistent ? [{ metadata: { name: 'data' }, spec: CLAIM }] : [],
  };
  return [
    CONFIG_MAP,
    object('v1', 'Service', {
      spec: { clusterIP: 'None', selector: LABELS, ports, publishNotReadyAddresses },
    }),
    object('apps/v1', 'StatefulSet', { spec }),
  ];
}

function workloadSpec(
  { image, replicas, delaySeconds, extraArgs = [], resources }: Settings,
  container: Container,
  volumes: readonly object[],
): object {
  const delayArgs = delaySeconds === undefined ? [] : [`--dispatch.start-delay=${delaySeconds}s`];
  const server = {
    ...container,
    name: NAME,
    image,
    args: [...PATH_ARGS, ...container.args, ...delayArgs, ...extraArgs],
    env: [
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    ],
    resources: resources ?? { requests: { cpu: '100m' }, limits: { memory: '256Mi' } },
    volumeMounts: [
      { name: 'config', mountPath: '/etc/alertmanager' },
      { name: 'data', mountPath: '/alertmanager' },
    ],
  };
  return {
    replicas,
    selector: { matchLabels: LABELS },
    template: {
      metadata: { labels: LABELS },
      spec: {
        securityContext: { runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534 },
        containers: [server],
        volumes: [{ name: 'config', configMap: { name: NAME } }, ...volumes],
      },
    },
  };
}

function peerArgs(replicas: number): readonly string[] {
  return Array.from({ length: replicas }, (_, n) => `--cluster.peer=${NAME}-${n}.${NAME}:9094`);
}

function probe(path: string): object {
  return { httpGet: { path, port: 9093 } };
}

function object(apiVersion: string, kind: string, fields: object): object {
  return { apiVersion, kind, metadata: { name: NAME }, ...fields };
}
