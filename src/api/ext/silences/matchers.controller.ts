import { Get, Query } from '@nestjs/common';
import * as z from 'zod/mini';
import { CodedError } from '../../../base/errors.ts';
import { MatcherParser } from '../../../labels/matchers/matcher-parser.ts';
import { type MatchersResponse, matchersResponseSchema } from '../../../contract/silences.ts';
import { ApiError } from '../../http/api-error.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { exceededFilterLimit } from '../../v2/matcher-limits.ts';
import { rejectIfExceeded } from '../common/errors.ts';
import { ExtController } from '../common/ext-controller.ts';
import { textParam } from '../common/query-params.ts';
import { matcherView } from '../common/views.ts';

const matchersQuery = z.object({ text: textParam('Matchers, with or without braces.') });

@ExtController('matchers')
export class MatchersController {
  constructor(private readonly parser: MatcherParser) {}

  @Get()
  @Endpoint({
    summary: 'Parse matchers with the syntax that the server uses',
    role: 'viewer',
    response: matchersResponseSchema,
  })
  parse(
    @Query({ schema: matchersQuery }) { text = '' }: z.infer<typeof matchersQuery>,
  ): MatchersResponse {
    rejectIfExceeded('text', exceededFilterLimit([text]));
    try {
      return { matchers: this.parser.parseMatchers(text, 'api').map(matcherView) };
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      throw ApiError.withCode(400, error.message);
    }
  }
}
