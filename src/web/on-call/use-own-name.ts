import { usePreferences } from '../base/preferences.ts';
import { useMe } from '../queries/server.ts';

/** The user's name among `people`: the signed-in one, or else one that the browser remembers. */
export function useOwnName(people: readonly string[]): string | undefined {
  const { person = '', user = '' } = useMe().data ?? {};
  const { onCallMember, creator } = usePreferences();
  return [person, user, onCallMember, creator].find((name) => people.includes(name));
}
