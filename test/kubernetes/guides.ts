// Reads values and commands from the manual, so that a wrong guide fails the suite.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

export const ROOT = join(import.meta.dirname, '../..');
const HELM_GUIDE = 'docs/getting-started/kube-prometheus-stack.md';

/** The values under `alertmanager.alertmanagerSpec` of kube-prometheus-stack that affect the StatefulSet. */
export interface AlertmanagerSpec {
  /** Set for Tocsin. The chart's default is Alertmanager. */
  readonly image?: object;
  readonly replicas?: number;
  readonly minReadySeconds?: number | undefined;
  readonly forceEnableClusterMode?: boolean;
  readonly additionalConfigString?: string;
  readonly resources?: object;
}

export function tocsinValues(): AlertmanagerSpec {
  return specOf(read('deploy/kube-prometheus-stack/values.yaml'));
}

/** The values that a single Alertmanager gets before the migration. */
export function preparationValues(): AlertmanagerSpec {
  const yaml = codeBlock(section(HELM_GUIDE, 'Migrate from Alertmanager'), 'yaml');
  return yaml === '' ? {} : specOf(yaml);
}

/** Tocsin's values without those that the rollback steps remove. */
export function rollbackValues(): AlertmanagerSpec {
  const [removal = ''] = /Remove .*? from/s.exec(section(HELM_GUIDE, 'Rollback')) ?? [];
  const entries = Object.entries(tocsinValues());
  return Object.fromEntries(entries.filter(([key]) => !removal.includes(`\`${key}\``)));
}

/** The arguments of each kubectl command that backs up a pod. */
export function backupCommands(pod: string): readonly (readonly string[])[] {
  const script = codeBlock(section('docs/operations/backup.md', 'Back up a container'), 'sh');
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
      .split(/^## /m)
      .find((text) => text.startsWith(`${heading}\n`)) ?? ''
  );
}

function codeBlock(markdown: string, language: string): string {
  return markdown.split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';
}

function read(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}
