import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import {
  type AlertmanagerSpec,
  backupCommands,
  preparationValues,
  rollbackValues,
  ROOT,
  tocsinValues,
} from './guides.ts';
import type { Namespace } from './namespace.ts';
import { CONFIG, type Trial } from './trial.ts';
import { chartStatefulSet, deployment, NAME, operatorStatefulSet } from './workloads.ts';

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
  chart: migrateChart,
  operator: migrateOperator,
  manifests: applyManifests,
};

/** Follows "Kubernetes manifests" in the migration guide. */
async function migrateDeployment({ trial, namespace, images }: Context): Promise<void> {
  const apply = async (image: string, delaySeconds?: number): Promise<void> => {
    await namespace.apply(deployment({ image, replicas: 1, delaySeconds }));
    await trial.rollout(`deployments/${NAME}`);
  };
  await trial.install('start Alertmanager', () => apply(images.alertmanager));
  await trial.step('migrate', () => apply(images.tocsin, START_DELAY_SECONDS));
  await trial.step('restart without the delay', () => apply(images.tocsin));
  await trial.step('roll back', async () => {
    const paths = ['--storage.path=/alertmanager', '--output=/alertmanager'];
    await namespace.kubectl(
      'exec',
      `deployment/${NAME}`,
      '--',
      'tocsin',
      'export',
      ...paths,
      '--force',
    );
    await apply(images.alertmanager, START_DELAY_SECONDS);
  });
}

/** Follows "Kubernetes manifests" in the migration guide. */
async function migrateChart({ trial, namespace, images }: Context): Promise<void> {
  const apply = async (image: string, delaySeconds?: number): Promise<void> => {
    await namespace.apply(chartStatefulSet({ image, replicas: 2, delaySeconds }));
    await trial.rollout(`statefulsets/${NAME}`);
  };
  await trial.install('start Alertmanager', () => apply(images.alertmanager));
  await trial.step('migrate', () => apply(images.tocsin, START_DELAY_SECONDS));
  await trial.step('restart without the delay', () => apply(images.tocsin));
  await trial.step('roll back', () => apply(images.alertmanager, START_DELAY_SECONDS));
}

/** Follows the kube-prometheus-stack guide, from the chart's default of one replica. */
async function migrateOperator({ trial, namespace, images }: Context): Promise<void> {
  const apply = async (spec: AlertmanagerSpec): Promise<void> => {
    const objects = operatorStatefulSet({
      image: spec.image === undefined ? images.alertmanager : images.tocsin,
      replicas: spec.replicas ?? 1,
      delaySeconds: spec.minReadySeconds === undefined ? undefined : START_DELAY_SECONDS,
      forceEnableClusterMode: spec.forceEnableClusterMode ?? false,
      // The names that the template adds to `additionalArgs`.
      extraArgs: (spec.additionalConfigString?.match(/(?<="name" ")[^"]+/g) ?? []).map(
        (name) => `--${name}`,
      ),
      resources: spec.resources,
    });
    await namespace.apply(objects);
    await trial.rollout(`statefulsets/${NAME}`);
  };
  const migrated = { ...preparationValues(), ...tocsinValues() };
  await trial.install('start Alertmanager', () => apply({}));
  await trial.step('prepare the single replica', () => apply(preparationValues()));
  await trial.step('migrate', () => apply(migrated));
  await trial.step('restart without the delay', () =>
    apply({ ...migrated, minReadySeconds: undefined }),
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
