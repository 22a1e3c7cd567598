import type { Finding } from '../replayer.ts';
import { matchersKey } from '../../../labels/matchers/equivalence.ts';
import { matchesAll } from '../../../labels/matchers/matcher.ts';
import { Pairs } from '../../../labels/pairs.ts';
import { membersOf } from '../../../on-call/schedules/schema.ts';
import { isDeclared } from '../../../receivers/schema.ts';
import type { Route } from '../../../routing/tree/route.ts';
import { digestOf } from './digest.ts';
import type { ReplayConfig } from './replay-config.ts';

/** A part of the configuration, other than a route or an integration, that decides who is notified. */
interface Definition {
  readonly name: string;
  readonly digest: string;
  /** Whether a change to it can be the cause of the finding. */
  readonly explains: (finding: Pick<Finding, 'firing' | 'reason' | 'person'>) => boolean;
}

type Section = (side: ReplayConfig, other: ReplayConfig) => readonly Definition[];

export const MUTING: readonly Section[] = [inhibitRules, plannedSilences];
export const ON_CALL: readonly Section[] = [schedules, escalations];

/** The definitions that `side` has and `other` lacks. */
export function onlyIn(
  section: Section,
  side: ReplayConfig,
  other: ReplayConfig,
): readonly Definition[] {
  const known = new Set(section(other, side).map(({ digest }) => digest));
  return section(side, other).filter(({ digest }) => !known.has(digest));
}

export function addsMuting(side: ReplayConfig, other: ReplayConfig): boolean {
  return MUTING.some((section) => onlyIn(section, side, other).length > 0);
}

export function changesOnCall(side: ReplayConfig, other: ReplayConfig): boolean {
  const contactsOf = ({ config }: ReplayConfig): string =>
    JSON.stringify(config.receivers.flatMap(({ name, contact }) => (contact ? name : [])).sort());
  return (
    ON_CALL.some((section) => onlyIn(section, side, other).length > 0) ||
    contactsOf(side) !== contactsOf(other)
  );
}

/** The content of a route's time intervals, whatever their names. */
export function timeIntervalsOf(
  route: Route,
  config: ReplayConfig,
): Readonly<Record<`${'mute' | 'active'}_time_intervals`, unknown>> {
  return {
    mute_time_intervals: intervalsOf(route.muteTimeIntervals, config),
    active_time_intervals: intervalsOf(route.activeTimeIntervals, config),
  };
}

function intervalsOf(names: readonly string[], { config }: ReplayConfig): unknown {
  return names.map((name) => config.timeIntervals.get(name));
}

function inhibitRules({ config, locate }: ReplayConfig): readonly Definition[] {
  return config.inhibitRules.map(({ sourceMatchers, targetMatchers, equal }, index) => {
    const { name, location } = locate(['inhibit_rules', index]);
    return {
      name,
      digest: digestOf([[sourceMatchers, targetMatchers].map(matchersKey), equal.toSorted()]),
      explains: ({ reason }) => reason.location === location,
    };
  });
}

function plannedSilences(side: ReplayConfig): readonly Definition[] {
  return (side.config.extensions?.silences ?? []).map(({ name, matchers, plan }) => ({
    name: `planned silence ${JSON.stringify(name)}`,
    digest: digestOf([matchers, plan.kind === 'intervals' ? intervalsOf(plan.names, side) : plan]),
    explains: ({ firing }) => matchesAll(matchers, Pairs.of(firing.labels)),
  }));
}

function schedules(side: ReplayConfig, other: ReplayConfig): readonly Definition[] {
  return (side.config.extensions?.schedules ?? []).map((schedule) => {
    const { name, location, rotations, substitutes } = schedule;
    const intervals = rotations.map((each) => intervalsOf(each.activeTimeIntervals, side));
    const counterpart = other.config.extensions?.schedules.find((each) => each.name === name);
    const members = membersOf(counterpart ?? schedule);
    return {
      name: `schedule ${JSON.stringify(name)}`,
      digest: digestOf([name, location, rotations, substitutes, intervals]),
      explains: ({ person = '' }) => members.includes(person),
    };
  });
}

/** Includes receivers without an escalation, so that its removal is a change. Routes cover new receivers. */
function escalations(side: ReplayConfig, other: ReplayConfig): readonly Definition[] {
  const otherNames = new Set(other.config.receivers.map(({ name }) => other.rename(name)));
  return side.config.receivers
    .filter((each) => isDeclared(each) && otherNames.has(side.rename(each.name)))
    .map(({ name, onCall, escalation, followUps = [] }) => {
      const intervals = [...followUps, ...(escalation ?? []).flatMap(({ rule }) => rule ?? [])].map(
        (rule) => intervalsOf([...rule.muteTimeIntervals, ...rule.activeTimeIntervals], side),
      );
      return {
        name: `the escalation or on_call of receiver ${JSON.stringify(name)}`,
        digest: digestOf([side.rename(name), escalation ?? [onCall, followUps], intervals]),
        explains: ({ firing }) =>
          side.match(Pairs.of(firing.labels)).some(({ receiver }) => receiver === name),
      };
    });
}
