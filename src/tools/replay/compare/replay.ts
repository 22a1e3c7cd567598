import type { Counts, Load, ReplayRequest, ReplayResult } from '../replayer.ts';
import { didYouMean } from '../../../cli/suggestion.ts';
import { isDeclared } from '../../../receivers/schema.ts';
import { DestinationPairs } from './destination-pairs.ts';
import { Comparison, findingsOf, unnotified } from './findings.ts';
import { newWarnings } from './new-warnings.ts';
import { play } from './play.ts';
import { NO_COUNTS, type Outcome, type Playback } from './playback.ts';
import { loadReplayConfig, type ReplayConfig } from './replay-config.ts';
import { untestedChanges } from './untested-changes.ts';
import { markBroadGains, storms } from './volume.ts';

/** The `Replayer`. Tests replace `playOf` to play an unchanged configuration only once. */
export async function replay(request: ReplayRequest, playOf = play): Promise<ReplayResult> {
  const { renames, recording, onProgress } = request;
  const oldConfig = request.old && (await loadReplayConfig(request.old, request));
  const newConfig = await loadReplayConfig(request.new, { ...request, renames: new Map() });
  if (oldConfig !== undefined) checkRenamed(renames.keys(), oldConfig, '--old');
  checkRenamed(renames.values(), newConfig, '--new');

  const old =
    oldConfig &&
    (await playOf(oldConfig, { ...request, onProgress: (share) => onProgress(share / 2) }));
  const now = await playOf(newConfig, {
    ...request,
    onProgress: (share) => onProgress(old ? (1 + share) / 2 : share),
  });
  return {
    ...(old
      ? compare(old, now, recording.toMs)
      : {
          findings: [...unnotified(now)],
          shiftedFirings: 0,
          untestedChanges: [],
          configWarnings: [],
          sharesTemplateFiles: false,
        }),
    receivers: loadsOf(old?.receivers, now.receivers),
    people: loadsOf(old?.people, now.people),
    unnotifiedFirings: now.outcomes.filter(
      ({ deliveries }, i) => deliveries.length + (old?.outcomes[i]?.deliveries.length ?? 0) === 0,
    ).length,
  };
}

function compare(
  old: Playback,
  now: Playback,
  toMs: number,
): Omit<ReplayResult, 'receivers' | 'people' | 'unnotifiedFirings'> {
  const pairs = new DestinationPairs(old.config, now.config);
  const comparison = new Comparison(old.config, now.config, pairs, toMs);
  const outcomes = now.outcomes.map((after, i) => ({ before: old.outcomes[i] ?? after, after }));
  const ofFirings = outcomes.flatMap((each) => [...comparison.differences(each)]);
  const differences = [
    ...markBroadGains(ofFirings, now.outcomes),
    ...storms(outcomes, pairs, ofFirings),
  ];
  const byOutcome = Map.groupBy(differences, ({ outcome }) => outcome);
  return {
    findings: now.outcomes.flatMap((outcome) => findingsOf(byOutcome.get(outcome) ?? [])),
    shiftedFirings: outcomes.filter(({ before, after }) => timesOf(before) !== timesOf(after))
      .length,
    untestedChanges: untestedChanges(old.config, now, pairs, differences),
    configWarnings: newWarnings(old.config.warnings, now.config.warnings),
    sharesTemplateFiles: now.config.config.templates.some((pattern) =>
      old.config.config.templates.includes(pattern),
    ),
  };
}

function timesOf({ deliveries }: Outcome): string {
  return deliveries
    .map((each) => `${each.notifiedAtMs} ${each.lastNotifiedAtMs} ${each.notifications}`)
    .sort()
    .join();
}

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
