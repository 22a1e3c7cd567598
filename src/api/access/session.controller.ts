import type { IncomingHttpHeaders } from 'node:http';
import { Body, Controller, Headers, HttpCode, Post, Req, Res, UsePipes } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { AccessControl } from '../../access/access-control.ts';
import { Logger } from '../../base/logger.ts';
import {
  type SignInRequest,
  signInRequestSchema,
  signOutRequestSchema,
} from '../../contract/sign-in.ts';
import { SchemaPipe } from '../ext/common/schema.pipe.ts';
import { ApiError } from '../http/api-error.ts';
import { EXT_BODY } from '../http/body-limits.ts';
import { clientAddress } from '../http/client-address.ts';
import { Endpoint } from '../http/endpoint.ts';
import { BEARER_CHALLENGE } from '../web-auth/basic-auth.ts';
import { Passwords } from '../web-auth/passwords.ts';
import { Rejections } from '../web-auth/rejections.ts';
import { hasAccess, SIGN_IN_ENDPOINT } from './sign-in.controller.ts';

const SESSION_ENDPOINT = {
  ...SIGN_IN_ENDPOINT,
  bodyLimits: EXT_BODY,
  isEnabled: hasAccess,
} as const;

/** The web UI's sign-in form and its sign-out button. `WebAuth` has already rejected cross-site requests. */
@Controller()
@UsePipes(new SchemaPipe())
export class SessionController {
  readonly #logger: Logger;

  constructor(
    private readonly access: AccessControl,
    private readonly passwords: Passwords,
    private readonly rejections: Rejections,
    logger: Logger,
  ) {
    this.#logger = logger.with({ component: 'access' });
  }

  @Post('-/login')
  @HttpCode(204)
  @Endpoint({ ...SESSION_ENDPOINT, summary: 'Start a session with a `user` and a `password`' })
  async signIn(
    @Body({ schema: signInRequestSchema }) body: SignInRequest,
    @Req() { raw: request, routeOptions }: FastifyRequest,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<void> {
    const { socket, headers } = request;
    const login = { ...body, user: this.passwords.userNameOf(body.user) };
    const result =
      this.passwords.cached(login) ?? (await this.passwords.check(login, socket.remoteAddress));
    if (result.kind === 'valid') {
      const { user, baseUrl } = login;
      const cookies = await this.access.policy?.sessions.startForPassword(user, headers, baseUrl);
      void reply.header('set-cookie', cookies ?? []);
      this.#logger.info('user signed in', { user, address: clientAddress(socket) });
      return;
    }
    const isThrottled = result.kind === 'wait';
    const err = isThrottled ? 'too many sign-in attempts' : 'invalid user name or password';
    // The user name is not logged, because people type their password into that field.
    this.rejections.record({
      request,
      reason: isThrottled ? 'throttled' : 'unauthorized',
      path: routeOptions.url,
      endpoint: SESSION_ENDPOINT,
      details: () => ({ err }),
    });
    if (isThrottled) void reply.header('retry-after', Math.ceil(result.ms / 1000));
    // A Basic challenge would open the browser's password dialog.
    else void reply.header('www-authenticate', BEARER_CHALLENGE);
    throw ApiError.withCode(isThrottled ? 429 : 401, err);
  }

  @Post('-/logout')
  @HttpCode(204)
  @Endpoint({ ...SESSION_ENDPOINT, summary: 'End the session on all replicas' })
  async signOut(
    @Body() body: string | undefined,
    @Headers() headers: IncomingHttpHeaders,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<void> {
    const { policy } = this.access;
    if (policy === undefined) return;
    const cookies = await policy.sessions.end(headers, baseUrlOf(body));
    void reply.header('set-cookie', [
      ...cookies,
      ...(policy.sso?.signIn.signOut(headers.cookie) ?? []),
    ]);
  }
}

/** The body is optional, and an invalid one must not keep a session alive. */
function baseUrlOf(body = ''): string | undefined {
  try {
    return signOutRequestSchema.parse(JSON.parse(body)).baseUrl;
  } catch {
    return undefined;
  }
}
