import type { Steps } from '../../base/time-slices.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { FlushPreview } from '../../notify/flush.ts';
import type { Forecasts, UpcomingEscalation } from '../escalation/escalation-view.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import type { DeliveryProblem } from '../../routing/dispatch/delivery-problems.ts';
import type { LiveGroup } from '../../routing/dispatch/live-group.ts';
import { GroupReader } from './group-reader.ts';

/** For one request that asks about many alerts of a group: each of these answers costs a dry run of its whole flush or incident. */
export class MemoizedGroupReader extends GroupReader {
  readonly #previews = new Map<AggregationGroup, FlushPreview>();
  readonly #problems = new Map<AggregationGroup, readonly DeliveryProblem[]>();
  readonly #withheld = new Map<AggregationGroup, boolean>();
  readonly #forecasts: Forecasts = new Map();

  override preview(live: Pick<LiveGroup, 'group' | 'nextFlushAtMs'>, nowMs: number): FlushPreview {
    return memoized(this.#previews, live.group, () => super.preview(live, nowMs));
  }

  override problems(live: LiveGroup, nowMs: number): readonly DeliveryProblem[] {
    return memoized(this.#problems, live.group, () => super.problems(live, nowMs));
  }

  override upcoming(
    group: AggregationGroup,
    isWanted: (labels: LabelSet) => boolean,
  ): Steps<readonly UpcomingEscalation[]> {
    return super.upcoming(group, isWanted, this.#forecasts);
  }

  override isWithheld(group: AggregationGroup): boolean {
    return memoized(this.#withheld, group, () => super.isWithheld(group));
  }
}

function memoized<K, V>(known: Map<K, V>, key: K, compute: () => V): V {
  const value = known.get(key) ?? compute();
  known.set(key, value);
  return value;
}
