import type { CanActivate, ExecutionContext } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import type { ChangeQueue } from '../../state/change-queue.ts';

/**
 * Claims the data directory when a server that waits for it gets its first alert, change or link request. If the lock
 * is free, the request is handled after the takeover, with the previous owner's silences, alerts and notification log.
 */
export class TakeoverGuard implements CanActivate {
  readonly #queue: Pick<ChangeQueue, 'isWaitingForLock' | 'claimDirectory'>;

  constructor(queue: Pick<ChangeQueue, 'isWaitingForLock' | 'claimDirectory'>) {
    this.#queue = queue;
  }

  canActivate(context: ExecutionContext): boolean | Promise<boolean> {
    if (!this.#queue.isWaitingForLock || !claimsDirectory(context.switchToHttp().getRequest()))
      return true;
    return this.#queue.claimDirectory().then(() => true);
  }
}

/**
 * Links point to the external URL, so they do not reach a server that was started by mistake. Previews and reloads are POST
 * requests too, but change no state.
 */
function claimsDirectory({ method, routeOptions }: FastifyRequest): boolean {
  if (routeOptions.config.endpoint?.access === 'link') return true;
  const role = routeOptions.config.endpoint?.role;
  return method !== 'GET' && method !== 'HEAD' && role !== 'viewer' && role !== 'reloader';
}
