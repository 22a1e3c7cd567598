import { useQueries } from '@tanstack/react-query';
import type { Labels } from '../../contract/common.ts';
import type { Matcher } from '../base/matchers.ts';
import { fetchPreview } from '../queries/silences.ts';
import { usePermissions } from './use-permissions.ts';

/**
 * Adds to each set the matchers that the server requires for the user's scope, so that the form shows them. A set is
 * undefined while it loads, and unchanged after an error, which the form's own preview reports.
 */
export function useWithinScope(
  sets: readonly (readonly Matcher[])[],
  labels: Labels | undefined,
): readonly (readonly Matcher[] | undefined)[] {
  const { scopes, scopeText } = usePermissions();
  const previews = useQueries({
    queries: sets.map((matchers) => ({
      queryKey: ['within scope', scopeText, matchers, labels],
      enabled: scopeText !== undefined && matchers.length > 0,
      staleTime: Infinity,
      placeholderData: () => undefined,
      queryFn: () => fetchPreview({ matchers, labels, limit: 0 }),
    })),
  });
  if (scopeText === undefined) return sets;
  return sets.map((matchers, index) => {
    if (matchers.length === 0)
      return scopes[0]?.map(({ name, operator, value }) => ({ name, operator, value }));
    const { data, isPending } = previews[index] ?? {};
    return isPending ? undefined : [...matchers, ...(data?.missing ?? [])];
  });
}
