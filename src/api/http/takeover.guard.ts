import type { CanActivate, ExecutionContext } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import type { ChangeQueue } from '../../state/change-queue.ts';

/**
 * Claims the data directory when a server that waits for it gets its first alert or change. If the lock is free, the
 * request is handled after the takeover, with the previous owner's silences, alerts and notification log.
 */
export class TakeoverGuard implements CanActivate {
  readonly #queue: Pick<ChangeQueue, 'isWaitingForLock' | 'claimDirectory'>;

  constructor(queue: Pick<ChangeQueue, 'isWaitingForLock' | 'claimDirectory'>) {
    this.#queue = queue;
  }

  canActivate(context: ExecutionContext): boolean | Promise<boolean> {
    if (!this.#queue.isWaitingForLock || !isChange(context.switchToHttp().getRequest()))
      return true;
    return this.#queue.claimDirectory().then(() => true);
  }
}

/** Previews and reloads are POST requests too, but change no state. */
function isChange({ method, routeOptions }: FastifyRequest): boolean {
  const role = routeOptions.config.endpoint?.role;
  return method !== 'GET' && method !== 'HEAD' && role !== 'viewer' && role !== 'reloader';
}
