import { bool, nonEmptyText, object, text, transform } from '../base/schema/schema.ts';
import type { Schema } from '../base/schema/schema.ts';

/** A receiver's `on_call`: notifies a member of a schedule instead of the receiver's own integrations. */
export interface OnCallConfig {
  readonly schedule: string;
  /** Appended to the member's name to form the name of the receiver to notify. */
  readonly suffix: string;
  /** Selects the backup instead of the member on call. */
  readonly next: boolean;
  /** Selects this person instead, or their replacement while they are absent. Set by a step with `to: PERSON`. */
  readonly person?: string;
  /** Selects this member instead, while they are in a rotation and not absent. Set by a step with `to: everyone`. */
  readonly member?: { readonly name: string; readonly unlessOnCall: boolean };
}

export function onCallSchema(): Schema<OnCallConfig | undefined> {
  const shape = { schedule: nonEmptyText(), suffix: text(), next: bool() };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { schedule = '', suffix = '', next = false } = given;
    if (schedule === '') report('missing schedule in on_call');
    return { schedule, suffix, next };
  });
}
