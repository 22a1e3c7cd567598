import { Injectable } from '@nestjs/common';
import { RouteReader } from './route-reader.ts';
import { Router } from './router.ts';

/** The routes and muters of the configuration in effect. */
@Injectable()
export class ActiveRoutes {
  constructor(private readonly router: Router) {}

  /** Does not follow reloads, so keep it for one operation only. */
  get current(): RouteReader {
    return new RouteReader(this.router.generation);
  }
}
