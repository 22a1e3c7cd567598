import { execFileSync } from 'node:child_process';
import { mkdir, mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { MINUTE_MS } from '../../../../base/duration.ts';
import { formatRecording } from '../../recording/recording-file.ts';
import type { Firing } from '../../recording/recording.ts';
import type { Replayer } from '../../replayer.ts';
import { type CliResult, runTestCli } from '../../../../cli/testing/run-cli.ts';
import type { Labels } from '../../../../contract/common.ts';
import { replay } from '../replay.ts';

/** A Monday. Working hours start at minute 60. */
const FROM_MS = Date.parse('2026-01-05T08:00:00Z');

export const at = (minutes: number): number => FROM_MS + minutes * MINUTE_MS;

/** `start` and `end` are minutes of the recording. */
export function firing(labels: Labels, start: number, end?: number): Firing {
  return { labels, startsAtMs: at(start), endsAtMs: end === undefined ? undefined : at(end) };
}

export interface Comparison {
  /** The content of each file, by flag. */
  readonly files: Readonly<Record<string, string | undefined>>;
  /** The content of `a.tmpl` next to each main file, by its flag. */
  readonly templates?: Readonly<Record<string, string>>;
  /** The flags that get the directory of their file. */
  readonly directories?: readonly string[];
  readonly firings: readonly Firing[];
  readonly warnings?: readonly string[];
  readonly replayer?: Replayer;
}

/** Runs `tocsin replay compare` on two hours. Each file is in its own directory, which the output omits. */
export async function runCompare(
  {
    files,
    templates = {},
    directories = [],
    firings,
    warnings = [],
    replayer = replay,
  }: Comparison,
  ...flags: string[]
): Promise<CliResult> {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'tocsin-replay-'));
  const recording = join(directory.path, 'week.jsonl');
  const header = { fromMs: at(0), toMs: at(120), warnings, ignoresRelabeling: false };
  await writeFile(recording, formatRecording({ source: 'prometheus', ...header, firings }));
  const args = ['replay', 'compare', recording, '--time-zone=UTC', ...flags];
  for (const [flag, text] of Object.entries(files)) {
    if (text === undefined) continue;
    const file = join(directory.path, flag, `${flag}.yml`);
    await mkdir(join(directory.path, flag));
    await writeFile(file, text);
    await writeFile(join(directory.path, flag, 'a.tmpl'), templates[flag] ?? '');
    args.push(`--${flag}=${directories.includes(flag) ? dirname(file) : file}`);
  }
  const result = await runTestCli(args, { replay: replayer });
  return { ...result, out: result.out.replaceAll(/\/[^\s"(`]*tocsin-replay-\w+\/[\w.]+\//g, '') };
}

/** The flags that a failure suggests, as a shell splits them. */
export function suggestedFlags({ err }: CliResult): string[] {
  const words = /, add: (.*)/.exec(err)?.[1] ?? '';
  const output = execFileSync('sh', ['-c', `printf '%s\\n' ${words}`], { encoding: 'utf8' });
  return output.trimEnd().split('\n');
}
