import { Injectable } from '@nestjs/common';
import type { Roster } from '../schedules/roster.ts';
import { Router } from '../../generation/router.ts';
import type { OnCallGeneration } from './on-call-generation.ts';

/** The on-call schedules of the configuration in effect. */
@Injectable()
export class ActiveRoster {
  constructor(private readonly router: Router<OnCallGeneration>) {}

  /** Does not follow reloads, so keep it for one operation only. */
  get current(): Roster {
    return this.router.generation.onCall.roster;
  }
}
