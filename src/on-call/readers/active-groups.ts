import { Injectable } from '@nestjs/common';
import type { Flush } from '../../notify/flush.ts';
import { GroupReader } from './group-reader.ts';
import { MemoizedGroupReader } from './memoized-group-reader.ts';
import { Router } from '../../generation/router.ts';
import type { OnCallGeneration } from './on-call-generation.ts';

/** The aggregation groups of this replica. */
@Injectable()
export class ActiveGroups {
  constructor(private readonly router: Router<OnCallGeneration>) {}

  /** Does not follow reloads, so keep it for one operation only. */
  get current(): GroupReader {
    return new GroupReader(this.router.generation);
  }

  /** Like `current`, but repeats its first answer about each group. */
  memoized(): GroupReader {
    return new MemoizedGroupReader(this.router.generation);
  }

  /** Calls `listener` after each flush. */
  onFlush(listener: (flush: Flush) => void): void {
    this.router.onFlush(listener);
  }

  /** Includes the flushes that started before a reload. */
  get flushesInProgress(): ReadonlySet<Flush> {
    return this.router.flushesInProgress;
  }
}
