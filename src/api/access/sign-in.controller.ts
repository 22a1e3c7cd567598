import type { IncomingHttpHeaders } from 'node:http';
import { Controller, Get, Headers, HttpCode, Query, Req, Res } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { AccessControl } from '../../access/access-control.ts';
import type { Identity } from '../../access/identity.ts';
import { ignoresBasicAuth } from '../../access/ignore-basic.ts';
import type { SignInStep } from '../../access/oidc/oidc-sign-in.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import { ACK_POLICY } from '../ack/style.ts';
import { languageOf } from '../ack/texts.ts';
import { Endpoint, type Resolve } from '../http/endpoint.ts';
import type { QueryValues } from '../http/query-string.ts';
import { BASIC_CHALLENGE } from '../web-auth/basic-auth.ts';
import type { Caller } from './caller.ts';
import { CurrentCaller } from './current-caller.decorator.ts';
import {
  FAILURE_STATUS,
  passwordFormUrl,
  signInErrorPage,
  type SignInErrorView,
} from './sign-in-page.ts';

/** URLs of the sign-in flow carry one-time codes. */
const HEADERS = { 'cache-control': 'no-store', 'referrer-policy': 'no-referrer' };
/** Keeps redirects within the header limits of reverse proxies. */
const MAX_NEXT_LENGTH = 2000;

export const SIGN_IN_ENDPOINT = { role: 'public', access: 'sign-in' } as const;
export const hasAccess = (resolve: Resolve): boolean => resolve(AccessControl).policy !== undefined;
const hasOidc = (resolve: Resolve): boolean => resolve(AccessControl).policy?.sso !== undefined;

/** Sign-in with OIDC or basic authentication. Redirects are relative, so that they work under any route prefix. */
@Controller()
export class SignInController {
  constructor(
    private readonly access: AccessControl,
    private readonly config: ActiveConfig,
  ) {}

  @Get('-/login')
  @HttpCode(303)
  @Endpoint({
    ...SIGN_IN_ENDPOINT,
    summary: 'Sign in with OIDC, or with basic authentication if `with=password`',
    isEnabled: hasAccess,
  })
  async login(
    @Query() query: QueryValues,
    @CurrentCaller() caller: Caller,
    @Headers() headers: IncomingHttpHeaders,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    const next = fragmentOf(query);
    const { policy } = this.access;
    const user = passwordUser(caller);
    if (policy?.sso === undefined) redirect(reply, `../sign-in?next=${encodeURIComponent(next)}`);
    else if (query['with']?.[0] !== 'password')
      this.#respond(headers, reply, await policy.sso.signIn.start(next, headers.cookie));
    else if (user === undefined) this.#challenge(headers, reply, '../', next);
    else redirect(reply, `../${next}`, [policy.sessions.start(user, headers.cookie) ?? []].flat());
  }

  /** Browsers resend a password only below the directory that asked for it, so this route is at the root. */
  @Get('sign-in')
  @HttpCode(303)
  @Endpoint({
    ...SIGN_IN_ENDPOINT,
    summary: 'Open the web UI with basic authentication, if `access` is configured without OIDC',
    isEnabled: (resolve) => hasAccess(resolve) && !hasOidc(resolve),
  })
  requestPassword(
    @Query() query: QueryValues,
    @CurrentCaller() caller: Caller,
    @Headers() headers: IncomingHttpHeaders,
    @Res() reply: FastifyReply,
  ): void {
    const next = fragmentOf(query);
    if (passwordUser(caller) !== undefined) redirect(reply, `./${next}`);
    else this.#challenge(headers, reply, './', next);
  }

  @Get('-/callback')
  @HttpCode(303)
  @Endpoint({ ...SIGN_IN_ENDPOINT, summary: 'Finish an OIDC sign-in', isEnabled: hasOidc })
  async callback(
    @Req() { url, headers }: FastifyRequest,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    // The OIDC client parses the raw query itself.
    const query = url.replace(/^[^?]*\??/, '');
    const step = await this.access.policy?.sso?.signIn.finish(query, headers.cookie);
    this.#respond(headers, reply, step ?? { kind: 'failed', next: '', failure: 'expired' });
  }

  #challenge(headers: IncomingHttpHeaders, reply: FastifyReply, root: string, next: string): void {
    if (ignoresBasicAuth(headers)) redirect(reply, passwordFormUrl(root, next));
    else {
      void reply.header('www-authenticate', BASIC_CHALLENGE);
      this.#fail(headers, reply, { error: 'passwordRequired', root, next });
    }
  }

  #respond(headers: IncomingHttpHeaders, reply: FastifyReply, step: SignInStep): void {
    if (step.kind === 'failed')
      this.#fail(headers, reply, { error: step.failure, root: '../', next: step.next });
    else redirect(reply, step.kind === 'redirect' ? step.url : `../${step.next}`, step.cookies);
  }

  #fail(
    headers: IncomingHttpHeaders,
    reply: FastifyReply,
    failure: Pick<SignInErrorView, 'error' | 'root' | 'next'>,
  ): void {
    const page = signInErrorPage({
      language:
        this.config.current.extensions?.page?.language ?? languageOf(headers['accept-language']),
      ...failure,
      hasOidc: this.access.policy?.sso !== undefined,
      hasPasswords: this.access.hasPasswords,
    });
    void reply
      .code(FAILURE_STATUS[failure.error])
      .headers({ ...HEADERS, 'content-security-policy': ACK_POLICY })
      .type('text/html; charset=utf-8')
      .send(page);
  }
}

/** A session does not count, because it could otherwise renew itself forever. */
function passwordUser({ identity }: Caller): Identity | undefined {
  return identity?.kind === 'basic' && identity.isSession !== true ? identity : undefined;
}

/** The `next` parameter as an encoded URL fragment, which cannot redirect to another site. */
function fragmentOf(query: QueryValues): string {
  const url = new URL('http://localhost');
  url.hash = query['next']?.[0] ?? '';
  return url.hash.length > MAX_NEXT_LENGTH ? '' : url.hash;
}

function redirect(reply: FastifyReply, location: string, cookies: readonly string[] = []): void {
  if (cookies.length > 0) void reply.header('set-cookie', cookies);
  void reply
    .code(303)
    .headers({ ...HEADERS, location })
    .send();
}
