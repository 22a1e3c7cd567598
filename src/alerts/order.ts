import { compareBytewise } from '../base/compare.ts';
import type { LabelSet } from '../labels/label-set.ts';
import { comparePairs } from '../labels/pairs.ts';

/** Orders alerts by job, then instance (missing values last), then all labels. */
export function compareForNotification(a: LabelSet, b: LabelSet): number {
  return compareLabel('job', a, b) || compareLabel('instance', a, b) || comparePairs(a, b);
}

function compareLabel(name: string, a: LabelSet, b: LabelSet): number {
  const inA = a.shape.position(name);
  const inB = a.shape === b.shape ? inA : b.shape.position(name);
  if (inA < 0 || inB < 0) return Number(inB >= 0) - Number(inA >= 0);
  return compareBytewise(a.values[inA] ?? '', b.values[inB] ?? '');
}
