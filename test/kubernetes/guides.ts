// Reads values and commands from the manual, so that a wrong guide fails the suite.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

export const ROOT = join(import.meta.dirname, '../..');
const MIGRATION_GUIDE = 'docs/getting-started/migration.md';
const HELM_GUIDE = 'docs/getting-started/kube-prometheus-stack.md';

/** The values under `alertmanager.alertmanagerSpec` of kube-prometheus-stack that affect the StatefulSet. */
export interface AlertmanagerSpec {
  /** Set for Tocsin. The chart's default is Alertmanager. */
  readonly image?: object;
  readonly replicas?: number;
  readonly minReadySeconds?: number | undefined;
  readonly forceEnableClusterMode?: boolean;
  readonly resources?: object;
}

/** The `minReadySeconds` that several replicas keep after the migration. */
export function lastingMinReadySeconds(guide: 'manifests' | 'operator'): number {
  const text =
    guide === 'manifests'
      ? section(MIGRATION_GUIDE, 'Kubernetes manifests')
      : section(HELM_GUIDE, 'Migrate from Alertmanager');
  return Number(/(?:keep|and set) `minReadySeconds: (\d+)`/.exec(text)?.[1] ?? 0);
}

function tocsinValues(): AlertmanagerSpec {
  return specOf(read('deploy/kube-prometheus-stack/values.yaml'));
}

/** The values that a single Alertmanager gets before the migration. */
export function preparationValues(): AlertmanagerSpec {
  return stepValues()[0] ?? {};
}

/** The values of all migration steps, followed by Tocsin's. */
export function migrationValues(): AlertmanagerSpec {
  return [...stepValues(), tocsinValues()].reduce((merged, values) => ({ ...merged, ...values }));
}

function stepValues(): readonly AlertmanagerSpec[] {
  return codeBlocks(section(HELM_GUIDE, 'Migrate from Alertmanager'), 'yaml').map(specOf);
}

/** The migration's values without those that the rollback steps remove. */
export function rollbackValues(): AlertmanagerSpec {
  const [removal = ''] = /Remove .*? from/s.exec(section(HELM_GUIDE, 'Rollback')) ?? [];
  const entries = Object.entries(migrationValues());
  return Object.fromEntries(entries.filter(([key]) => !removal.includes(`\`${key}\``)));
}

/** The kubectl commands that export a pod's state before a rollback. */
export function exportCommands(pod: string): readonly (readonly string[])[] {
  return kubectlCommands(section(MIGRATION_GUIDE, 'Rollback in Kubernetes'), pod);
}

export function backupCommands(pod: string): readonly (readonly string[])[] {
  return kubectlCommands(section('docs/operations/backup.md', 'Back up a container'), pod);
}

/** The arguments of each kubectl command in the first shell block. */
function kubectlCommands(markdown: string, pod: string): readonly (readonly string[])[] {
  const [script = ''] = codeBlocks(markdown, 'sh');
  const lines = script.replaceAll('POD', pod).match(/(?<=^kubectl ).+/gm) ?? [];
  return lines.map((line) => line.split(' '));
}

function specOf(yaml: string): AlertmanagerSpec {
  const values = parse(yaml) as { alertmanager: { alertmanagerSpec: AlertmanagerSpec } };
  return values.alertmanager.alertmanagerSpec;
}

function section(path: string, heading: string): string {
  return (
    read(path)
      .split(/^###? /m)
      .find((text) => text.startsWith(`${heading}\n`)) ?? ''
  );
}

function codeBlocks(markdown: string, language: string): readonly string[] {
  const [, ...blocks] = markdown.split(`\`\`\`${language}\n`);
  return blocks.map((block) => block.split('```')[0] ?? '');
}

function read(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}
