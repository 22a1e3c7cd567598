import type { PreviewRequest, PreviewResponse } from '../../../contract/silences.ts';
import { createMatcher } from '../../../labels/matchers/matcher.ts';
import { Pairs } from '../../../labels/pairs.ts';
import type { Caller } from '../../access/caller.ts';

/** The matchers that a responder's scope still requires, or else the alerts' owner. The server never rewrites a silence. */
export function scopeAdvice(
  { matchers, labels }: PreviewRequest,
  { responderScope: scope }: Caller,
): Pick<PreviewResponse, 'missing' | 'owner'> {
  if (scope === undefined) return {};
  const compiled = matchers.map(({ operator, name, value }) =>
    createMatcher(operator, name, value.toWellFormed()),
  );
  const missing = scope
    .missingFrom(compiled, labels && Pairs.of(labels))
    .map(({ name, operator, value }) => ({ name, operator, value }));
  const owner = scope.conflictsOf(compiled).join(', ');
  return { ...(missing.length > 0 && { missing }), ...(owner !== '' && { owner }) };
}
