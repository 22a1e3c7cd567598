import { Injectable } from '@nestjs/common';
import { TimeSlices } from '../../../base/time-slices.ts';
import type { MachineAddress, MachineScope } from '../../../contract/silences.ts';
import { AlertLookup } from '../../../explain/alert-lookup.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import { createMatcher, type Matcher } from '../../../labels/matchers/matcher.ts';
import { type MachineAlerts, machineAlerts } from '../../../muting/silences/machine-alerts.ts';
import { addressesOf, CLUSTER_LABEL, machineOf } from '../../../muting/silences/machine.ts';
import type { MatcherRecord } from '../../../state/records/records.ts';
import type { Caller } from '../../access/caller.ts';
import { parseField } from '../common/errors.ts';

export interface FoundMachine extends MachineAlerts<LabelSet> {
  readonly name: string;
  /** Its further silences that the client may create. */
  readonly addresses: readonly MachineAddress[];
}

/** Derives the further silences of a machine, in the same way for a preview and for saving. */
@Injectable()
export class MachinesService {
  constructor(
    private readonly lookup: AlertLookup,
    private readonly slices: TimeSlices,
  ) {}

  /** Undefined unless the matchers select a whole node or instance. @throws ApiError 400 */
  async find(
    matchers: readonly MatcherRecord[],
    scope: MachineScope | undefined,
    caller: Caller,
  ): Promise<FoundMachine | undefined> {
    const granted = caller.permissions?.grants.flatMap((grant) => grant.matchers) ?? [];
    const machine = machineOf(matchers, [CLUSTER_LABEL, ...granted.map(({ name }) => name)]);
    if (machine === undefined) return undefined;
    compileMatchers('matchers', matchers);
    const found = await this.slices.run(machineAlerts(machine, this.lookup.firing()));
    const anyDomain = scope === 'any-domain' && !found.isAmbiguous;
    const addresses = addressesOf(machine, anyDomain, found.ownName).filter((each) =>
      caller.maySilence(compileMatchers('matchers', each.matchers)),
    );
    return { ...found, name: machine.name, addresses };
  }
}

/** The matchers of the silences that `scope` adds. */
export function matcherSetsOf(
  machine: FoundMachine | undefined,
  scope: MachineScope | undefined = 'none',
): readonly (readonly MatcherRecord[])[] {
  return scope === 'none' ? [] : (machine?.addresses ?? []).map(({ matchers }) => matchers);
}

/** @throws ApiError 400 */
export function compileMatchers(
  field: string,
  matchers: readonly MatcherRecord[],
): readonly Matcher[] {
  return matchers.map(({ name, operator, value }, index) =>
    parseField(`${field}.${index}`, () => createMatcher(operator, name, value.toWellFormed())),
  );
}
