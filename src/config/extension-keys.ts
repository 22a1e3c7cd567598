import { type Issue, readTree } from '../base/schema/schema.ts';
import type { YamlDocument } from '../go/yaml/source.ts';
import { createMatcherParser, type MatcherMode } from '../labels/matchers/matcher-parser.ts';
import { extensionsSchema } from './extend-config.ts';

/**
 * Recodes the main file's unknown keys as `extension_key` if the extensions file accepts them at the same path. Reading
 * the main file with the extensions schema avoids a second list of keys.
 */
export function withExtensionKeys(
  issues: readonly Issue[],
  tree: YamlDocument['tree'],
  mode: MatcherMode,
): readonly Issue[] {
  if (!issues.some(isUnknownKey)) return issues;
  const asExtensions = readTree(extensionsSchema(createMatcherParser(mode)), tree);
  const rejected = new Set(
    asExtensions.issues.filter(isUnknownKey).map(({ path }) => JSON.stringify(path)),
  );
  const isAccepted = ({ path }: Issue): boolean =>
    path.every((_part, i) => !rejected.has(JSON.stringify(path.slice(0, i + 1))));
  return issues.map((issue) => {
    if (!isUnknownKey(issue)) return issue;
    const isMisplaced = isIntegrationMuteAction(issue);
    if (!isMisplaced && !isAccepted(issue)) return issue;
    const remedy = isMisplaced ? 'set it on the receiver in' : 'move it to';
    const message = `field ${issue.path.at(-1)} not found: ${remedy} the extensions file (--config.extensions)`;
    return { ...issue, code: 'extension_key', message };
  });
}

/** `receivers[i].TYPE_configs[j].mute_action`. In the extensions file, the key belongs to the receiver. */
function isIntegrationMuteAction({ path }: Issue): boolean {
  return path.length === 5 && path[0] === 'receivers' && path[4] === 'mute_action';
}

function isUnknownKey({ code }: Issue): boolean {
  return code === 'unknown_key';
}
