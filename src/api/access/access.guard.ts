import { type CanActivate, type ExecutionContext, Injectable } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { AccessControl } from '../../access/access-control.ts';
import { type Identity, subjectOf, withPersonName } from '../../access/identity.ts';
import { ignoresBasicAuth } from '../../access/ignore-basic.ts';
import { logValue } from '../../access/log-value.ts';
import { type Permissions, subjectsWithRole } from '../../access/permissions.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import { ApiError } from '../http/api-error.ts';
import { type EndpointOptions, rolesOf } from '../http/endpoint.ts';
import { EXT_PREFIX, V2_PREFIX } from '../http/routes.ts';
import { AuthenticatedUsers } from '../web-auth/authenticated-users.ts';
import { BASIC_CHALLENGE, BEARER_CHALLENGE } from '../web-auth/basic-auth.ts';
import { Rejections } from '../web-auth/rejections.ts';
import { Caller } from './caller.ts';

/**
 * The global guard. With `access` configured, it denies a request unless the client has the role that the route
 * declares. It runs after `WebAuth` has identified the client, and before the body is read.
 */
@Injectable()
export class AccessGuard implements CanActivate {
  constructor(
    private readonly access: AccessControl,
    private readonly users: AuthenticatedUsers,
    private readonly rejections: Rejections,
    private readonly activeConfig: ActiveConfig,
  ) {}

  /** Sets `request.caller` for `@CurrentCaller()`. @throws ApiError 401 or 403 */
  canActivate(context: ExecutionContext): boolean {
    const http = context.switchToHttp();
    const request = http.getRequest<FastifyRequest & { caller?: Caller }>();
    const { url = '', config } = request.routeOptions;
    const { endpoint } = config;
    const identity = this.users.identityOf(request.raw);
    const permissions = this.access.permissionsOf(identity, request.raw);
    const reject = (status: number, message: string, expected?: readonly string[]): ApiError => {
      if (status !== 400)
        this.rejections.record({
          request: request.raw,
          reason: status === 401 ? 'unauthorized' : 'forbidden',
          path: url,
          endpoint,
          subject: identity && subjectOf(identity),
          details: () => ({
            err: logValue(message),
            received_subjects: logValue(permissions?.subjects),
            expected_subjects: logValue(expected),
          }),
        });
      // The clients of API v2 decode errors as JSON strings.
      return url.includes(`${V2_PREFIX}/`)
        ? ApiError.plain(status, message)
        : ApiError.withCode(status, message).withReason(
            status === 403 ? { type: 'forbidden' } : undefined,
          );
    };
    request.caller = new Caller({
      request: request.raw,
      identity: identity && withPersonName(identity, this.activeConfig.people),
      permissions,
      rules: this.access.silenceRules,
      reject,
    });
    if (permissions === undefined) return true;
    if (endpoint === undefined) return false;
    if (isAllowed(endpoint, identity, permissions)) return true;
    const needed = `the ${rolesOf(endpoint.role)} role`;
    const roles = [endpoint.role].flat().filter((role) => role !== 'public');
    const expected = subjectsWithRole(this.access.policy?.grants ?? [], roles);
    if (identity !== undefined)
      throw reject(403, `permission denied: ${subjectOf(identity)} needs ${needed}`, expected);
    void http
      .getResponse<FastifyReply>()
      .header('www-authenticate', this.#challenge(endpoint, url, request));
    throw reject(
      401,
      `authentication required: sign in or send credentials with ${needed}`,
      expected,
    );
  }

  /** A Basic challenge opens the browser's password dialog, which must not cover the web UI's sign-in page. */
  #challenge({ access }: EndpointOptions, url: string, { headers }: FastifyRequest): string {
    if (access === 'source') return BASIC_CHALLENGE;
    const usesPasswords = this.access.hasPasswords && this.access.policy?.sso === undefined;
    const isFromWebUi =
      url.includes(`${EXT_PREFIX}/`) ||
      (headers.referer !== undefined && headers.accept === 'application/json');
    return usesPasswords && !isFromWebUi && !ignoresBasicAuth(headers)
      ? BASIC_CHALLENGE
      : BEARER_CHALLENGE;
  }
}

function isAllowed(
  { role, access }: EndpointOptions,
  identity: Identity | undefined,
  permissions: Permissions,
): boolean {
  if (role === 'public' || (access === 'source' && identity?.kind === 'source')) return true;
  return [role].flat().some((each) => permissions.has(each));
}
