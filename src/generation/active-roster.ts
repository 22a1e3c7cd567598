import { Injectable } from '@nestjs/common';
import type { Roster } from '../on-call/schedules/roster.ts';
import { Router } from './router.ts';

/** The on-call schedules of the configuration in effect. */
@Injectable()
export class ActiveRoster {
  constructor(private readonly router: Router) {}

  /** Does not follow reloads, so keep it for one operation only. */
  get current(): Roster {
    return this.router.generation.onCall.roster;
  }
}
