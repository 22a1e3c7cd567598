import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import {
  type AlertmanagerSpec,
  backupCommands,
  exportCommands,
  lastingMinReadySeconds,
  migrationValues,
  preparationValues,
  rollbackValues,
  ROOT,
} from './guides.ts';
import type { Namespace } from './namespace.ts';
import { CONFIG, type Trial } from './trial.ts';
import {
  chartStatefulSet,
  deployment,
  NAME,
  operatorStatefulSet,
  type Settings,
} from './workloads.ts';

/**
 * Stands for the guides' 135 seconds. It covers a resend, and the time that a pod can need to find its peers: 30 seconds of
 * DNS caching, plus 15 between lookups.
 */
const START_DELAY_SECONDS = 50;

interface Context {
  readonly trial: Trial;
  readonly namespace: Namespace;
  readonly images: { readonly tocsin: string; readonly alertmanager: string };
}

export type Scenario = (context: Context) => Promise<void>;

export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  deployment: migrateDeployment,
  single: migrateSingleReplica,
  chart: migrateChart,
  operator: migrateOperator,
  manifests: applyManifests,
};

/** Follows "Kubernetes manifests" in the migration guide. The pods overlap, so the rollback needs a manual export. */
async function migrateDeployment({ trial, namespace, images }: Context): Promise<void> {
  const apply = async (settings: Omit<Settings, 'replicas'>): Promise<void> => {
    await namespace.apply(deployment({ ...settings, replicas: 1 }));
    await trial.rollout(`deployments/${NAME}`);
  };
  const tocsin = { image: images.tocsin };
  await trial.install('start Alertmanager', () => apply({ image: images.alertmanager }));
  await trial.step('migrate', () => apply({ ...tocsin, delaySeconds: START_DELAY_SECONDS }));
  await trial.step('restart without the delay', () => apply(tocsin));
  await trial.step('roll back', async () => {
    for (const args of exportCommands(`deployment/${NAME}`)) await namespace.kubectl(...args);
    await apply({ image: images.alertmanager, delaySeconds: START_DELAY_SECONDS });
  });
}

/** Follows "Helm charts" with the chart's default, one replica with a volume. Only the export at shutdown keeps its silences. */
async function migrateSingleReplica({ trial, namespace, images }: Context): Promise<void> {
  const apply = async (settings: Omit<Settings, 'replicas'>): Promise<void> => {
    await namespace.apply(chartStatefulSet({ ...settings, replicas: 1, isPersistent: true }));
    await trial.rollout(`statefulsets/${NAME}`);
  };
  const tocsin = {
    image: images.tocsin,
    // As the chart renders a boolean in `extraArgs`.
    extraArgs: ['--no-web.cors-wildcard=true'],
  };
  await trial.install('start Alertmanager', () => apply({ image: images.alertmanager }));
  await trial.step('migrate', () => apply({ ...tocsin, delaySeconds: START_DELAY_SECONDS }));
  await trial.step('restart without the delay', () => apply(tocsin));
  await trial.step('roll back without a manual export', () =>
    apply({ image: images.alertmanager, delaySeconds: START_DELAY_SECONDS }),
  );
}

/** Follows "Helm charts" with two replicas. They have no volumes, so each pod depends on its peer for the state. */
async function migrateChart({ trial, namespace, images }: Context): Promise<void> {
  const apply = async (settings: Omit<Settings, 'replicas'>): Promise<void> => {
    await namespace.apply(chartStatefulSet({ ...settings, replicas: 2, isPersistent: false }));
    await trial.rollout(`statefulsets/${NAME}`);
  };
  const tocsin = { image: images.tocsin };
  const delay = { delaySeconds: START_DELAY_SECONDS, minReadySeconds: START_DELAY_SECONDS };
  await trial.install('start Alertmanager', () => apply({ image: images.alertmanager }));
  await trial.step('migrate', () => apply({ ...tocsin, ...delay }));
  await trial.step('restart without the delay', () =>
    apply({ ...tocsin, minReadySeconds: lastingMinReadySeconds('manifests') }),
  );
  await trial.step('roll back', () => apply({ image: images.alertmanager, ...delay }));
}

/** Follows the kube-prometheus-stack guide, from the chart's default of one replica. */
async function migrateOperator({ trial, namespace, images }: Context): Promise<void> {
  const apply = async (spec: AlertmanagerSpec): Promise<void> => {
    // Shortens the guide's 135 seconds. The operator uses the same value for the delay.
    const seconds = spec.minReadySeconds && Math.min(spec.minReadySeconds, START_DELAY_SECONDS);
    const objects = operatorStatefulSet({
      image: spec.image === undefined ? images.alertmanager : images.tocsin,
      replicas: spec.replicas ?? 1,
      delaySeconds: seconds,
      minReadySeconds: seconds,
      forceEnableClusterMode: spec.forceEnableClusterMode ?? false,
      resources: spec.resources,
    });
    await namespace.apply(objects);
    await trial.rollout(`statefulsets/${NAME}`);
  };
  await trial.install('start Alertmanager', () => apply({}));
  await trial.step('prepare the single replica', () => apply(preparationValues()));
  await trial.step('migrate', () => apply(migrationValues()));
  await trial.step('shorten the delay', () =>
    apply({ ...migrationValues(), minReadySeconds: lastingMinReadySeconds('operator') }),
  );
  await trial.step('roll back', () => apply(rollbackValues()));
}

/** Follows "Kubernetes" in deploy/README.md, and the backup guide. */
async function applyManifests({ trial, namespace, images }: Context): Promise<void> {
  const copy = join(namespace.directory, 'kubernetes');
  const overlay = join(copy, 'overlays/production');
  cpSync(join(ROOT, 'deploy/kubernetes'), copy, { recursive: true });
  const kustomization = parseDocument(readFileSync(join(overlay, 'kustomization.yaml'), 'utf8'));
  kustomization.set('namespace', namespace.name);
  const [newName, newTag] = images.tocsin.split(/:(?=[^:/]+$)/);
  kustomization.set('images', [{ name: 'tocsin', newName, newTag }]);
  writeFileSync(join(overlay, 'kustomization.yaml'), kustomization.toString());
  writeFileSync(join(overlay, 'tocsin.yml'), CONFIG);
  writeFileSync(join(overlay, 'smtp-password'), 'password');

  const apply = async (): Promise<void> => {
    await namespace.kubectl('apply', '--kustomize', overlay);
    await trial.rollout('statefulsets/tocsin');
  };
  await trial.install('apply the overlay', apply);
  await trial.step('change the configuration', async () => {
    appendFileSync(join(overlay, 'tocsin.yml'), 'global: { resolve_timeout: 10m }\n');
    await apply();
  });
  await trial.step('back up a pod', async () => {
    for (const args of backupCommands('tocsin-0')) await namespace.kubectl(...args);
    for (const file of ['state.db', 'history.db'])
      if (!existsSync(join(namespace.directory, 'backup/tocsin', file)))
        throw new Error(`the backup has no ${file}`);
  });
}
