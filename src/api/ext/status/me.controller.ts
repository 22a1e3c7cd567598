import { Get } from '@nestjs/common';
import type { SilenceRules } from '../../../access/silence-rules.ts';
import { ActiveConfig } from '../../../config/active-config.ts';
import type { Caller } from '../../access/caller.ts';
import { CurrentCaller } from '../../access/current-caller.decorator.ts';
import { type MeResponse, meResponseSchema } from '../../../contract/status.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { ExtController } from '../common/ext-controller.ts';
import { matcherView } from '../common/views.ts';

@ExtController('me')
export class MeController {
  constructor(private readonly config: ActiveConfig) {}

  @Get()
  @Endpoint({ summary: 'Get the authenticated user', role: 'viewer', response: meResponseSchema })
  get(@CurrentCaller() { identity, permissions, rules, responderScope }: Caller): MeResponse {
    const viewsInScope = (this.config.current.extensions?.page?.views ?? [])
      .filter(({ matchers }) => responderScope?.coversMatchers(matchers))
      .map(({ name }) => name);
    return {
      ...(identity && { user: identity.name }),
      ...(identity?.person !== undefined && { person: identity.person }),
      ...(permissions && {
        subjects: permissions.subjects,
        grants: permissions.grants.flatMap(({ role, matchers }) =>
          role === 'reloader' ? [] : [{ role, matchers: matchers.map(matcherView) }],
        ),
      }),
      ...(viewsInScope.length > 0 && { viewsInScope }),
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
