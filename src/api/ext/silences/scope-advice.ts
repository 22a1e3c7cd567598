import type { PreviewRequest, PreviewResponse, SilenceView } from '../../../contract/silences.ts';
import { Pairs } from '../../../labels/pairs.ts';
import type { Caller } from '../../access/caller.ts';
import { compileMatchers } from './machines.service.ts';

/** Related silences change together, so all must be in scope. */
export function markScope<View extends SilenceView>(silence: View, caller: Caller): View {
  const sets = [silence, ...(silence.related ?? [])].flatMap(({ matcherSets }) => matcherSets);
  return caller.markSilence(silence, sets);
}

/** The matchers that a responder's scope still requires, or else the alerts' owner. The server never rewrites a silence. */
export function scopeAdvice(
  { matchers, labels }: PreviewRequest,
  { responderScope: scope }: Caller,
): Pick<PreviewResponse, 'missing' | 'owner'> {
  if (scope === undefined) return {};
  const compiled = compileMatchers('matchers', matchers);
  const missing = scope
    .missingFrom(compiled, labels && Pairs.of(labels))
    .map(({ name, operator, value }) => ({ name, operator, value }));
  const owner = scope.conflictsOf(compiled).join(', ');
  return { ...(missing.length > 0 && { missing }), ...(owner !== '' && { owner }) };
}
