import { Get } from '@nestjs/common';
import type { SilenceRules } from '../../../access/silence-rules.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { type MeResponse, meResponseSchema } from '../../../contract/status.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';
import { matcherView } from '../common/views.ts';

@ExtController('me')
export class MeController {
  @Get()
  @Endpoint({ summary: 'Get the authenticated user', role: 'viewer', response: meResponseSchema })
  get(@CurrentCaller() { identity, permissions, rules }: Caller): MeResponse {
    return {
      ...(identity && { user: identity.name }),
      ...(identity?.person !== undefined && { person: identity.person }),
      ...(permissions && {
        subjects: permissions.subjects,
        grants: permissions.grants.flatMap(({ role, matchers }) =>
          role === 'reloader' ? [] : [{ role, matchers: matchers.map(matcherView) }],
        ),
      }),
      ...(rules && { rules: rulesView(rules) }),
    };
  }
}

function rulesView(rules: SilenceRules): NonNullable<MeResponse['rules']> {
  const { maxDurationMs, commentPattern, requireOneOf } = rules;
  return {
    ...(maxDurationMs !== undefined && { maxDurationMs }),
    ...(commentPattern && { commentPattern: commentPattern.source }),
    requireOneOf,
  };
}
