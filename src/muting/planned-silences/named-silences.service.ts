import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { CodedError } from '../../base/errors.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { PlannedSilenceReconciler } from './reconciler.ts';
import { PlannedSilenceScheduler } from './scheduler.ts';
import type { PlannedSilence } from './schema.ts';
import type { Upcoming } from './upcoming.ts';

/** Changes named silences. Each change resolves once it is stored and in effect. */
@Injectable()
export class NamedSilencesService {
  constructor(
    private readonly reconciler: PlannedSilenceReconciler,
    private readonly scheduler: PlannedSilenceScheduler,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  /** @throws CodedError `conflict` if the extensions file defines this name */
  checkWritable(name: string): void {
    if (this.reconciler.isInFile(name))
      throw new CodedError(
        'conflict',
        `silence ${JSON.stringify(name)} is defined in the extensions file; change it there`,
      );
  }

  /** Call `checkWritable` first. @throws CodedError `invalid` */
  async put(
    silence: PlannedSilence,
  ): Promise<{ readonly previous: PlannedSilence | undefined; readonly isChanged: boolean }> {
    const { named } = this.reconciler;
    const previous = await named.put(silence, this.clock.now());
    const isChanged =
      previous === undefined || previous.putAtMs !== named.get(silence.name)?.putAtMs;
    await this.scheduler.run();
    return { previous, isChanged };
  }

  /** The occurrences of a silence that was just stored. @throws CodedError `conflict` */
  async upcoming(name: string): Promise<Upcoming> {
    const [upcoming] = await this.slices.run(this.reconciler.upcoming(this.clock.now(), name));
    if (upcoming === undefined)
      throw new CodedError('conflict', `silence ${JSON.stringify(name)} was deleted concurrently`);
    return upcoming;
  }

  /** `authorize` throws to reject the removal. @throws CodedError `conflict`, `not_found`, `invalid` */
  async remove(name: string, authorize: () => void): Promise<PlannedSilence> {
    this.checkWritable(name);
    // Picks up a silence that another replica has just accepted, so that it is removed too.
    await this.scheduler.run();
    authorize();
    const removed = await this.reconciler.named.remove(name, this.clock.now());
    if (removed === undefined)
      throw new CodedError('not_found', `silence ${JSON.stringify(name)} not found`);
    await this.scheduler.run();
    return removed;
  }
}
