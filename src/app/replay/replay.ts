import type { Counts, Load, Replayer } from '../../cli/replay/replayer.ts';
import { didYouMean } from '../../cli/suggestion.ts';
import { isDeclared } from '../../receivers/schema.ts';
import { differences, unnotified } from './findings.ts';
import { play } from './play.ts';
import { NO_COUNTS } from './playback.ts';
import { loadReplayConfig, type ReplayConfig } from './replay-config.ts';
import { untestedChanges } from './untested-changes.ts';

export const replay: Replayer = async (request) => {
  const { renames, recording, onProgress } = request;
  const oldConfig = request.old && (await loadReplayConfig(request.old, request));
  const newConfig = await loadReplayConfig(request.new, { ...request, renames: new Map() });
  if (oldConfig !== undefined) checkRenamed(renames.keys(), oldConfig, '--old');
  checkRenamed(renames.values(), newConfig, '--new');

  const old =
    oldConfig &&
    (await play(oldConfig, { ...request, onProgress: (share) => onProgress(share / 2) }));
  const now = await play(newConfig, {
    ...request,
    onProgress: (share) => onProgress(old ? (1 + share) / 2 : share),
  });
  const findings = [...(old ? differences(old, now, recording.toMs) : unnotified(now))];
  return {
    findings,
    receivers: loadsOf(old?.receivers, now.receivers),
    people: loadsOf(old?.people, now.people),
    unnotifiedFirings: now.outcomes.filter(
      ({ deliveries }, i) => deliveries.length + (old?.outcomes[i]?.deliveries.length ?? 0) === 0,
    ).length,
    untestedChanges: old ? untestedChanges(old, now, findings) : [],
  };
};

function checkRenamed(names: Iterable<string>, { config }: ReplayConfig, flag: string): void {
  const known = config.receivers.filter(isDeclared).map(({ name }) => name);
  for (const name of names)
    if (!known.includes(name))
      throw new Error(
        `invalid --rename: no receiver ${JSON.stringify(name)} in ${flag}${didYouMean(name, known) ?? ''}`,
      );
}

function loadsOf(
  old: ReadonlyMap<string, Counts> | undefined,
  now: ReadonlyMap<string, Counts>,
): readonly Load[] {
  return [...new Set([...(old?.keys() ?? []), ...now.keys()])].sort().map((name) => ({
    name,
    old: old && (old.get(name) ?? NO_COUNTS),
    new: now.get(name) ?? NO_COUNTS,
  }));
}
