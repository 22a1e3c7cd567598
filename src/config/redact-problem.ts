// The server logs, stores and serves configuration errors, also to viewers. One typo can move a secret into a key or
// into a neighbouring value, so the schema's secret keys are not the only ones to redact.
import { isNull, isTreeMap, Scalar, type Tree } from '../base/schema/scalar.ts';
import type { Issue } from '../base/schema/schema.ts';
import { SECRET_TOKEN } from '../base/secret.ts';
import { nodeAt, type YamlProblem } from '../go/yaml/source.ts';
import type { Path } from './problem.ts';
import { isWord, replaceQuoted, replaceWhole, spellingsOf } from './quoted-input.ts';

/** Top-level keys with no secret below them. */
const PUBLIC_SECTIONS: ReadonlySet<unknown> = new Set([
  'route',
  'inhibit_rules',
  'time_intervals',
  'mute_time_intervals',
  'silences',
  'silence_rules',
  'expected_alerts',
  'keep_firing',
  'page',
]);

/** Keys of other sections whose values are names or matchers. */
const PUBLIC_KEY = /^(?:name|receiver|matchers|\w*time_intervals)$/;

/** Allows one digit, as in `oauth2`. Tokens have more. */
const KEY_SYNTAX = /^(?=.{1,40}$)[a-z_-]+\d?[a-z_-]*$/i;

/** Removes all input that may be a secret from the message and the path of an error. */
export function redactProblem(
  { code, message, path }: Omit<Issue, 'known'>,
  root: Tree | undefined,
): Pick<Issue, 'message' | 'path'> {
  const node = nodeAt(root, path);
  // `{ token:SECRET }` and `{ token: SEC,RET }` both have an unknown key without a value.
  const strayKey = code === 'unknown_key' && isNull(node) ? path.at(-1) : undefined;
  const secretKeys = path
    .filter((part) => typeof part === 'string')
    .filter((key) => key !== '' && (key === strayKey || !KEY_SYNTAX.test(key)));
  const secrets = node === undefined ? [] : [...secretsIn(node, path)];
  const redacted =
    node instanceof Scalar ? secrets.reduce(redactFragments, message) : redactAll(message, secrets);
  return {
    message: secretKeys.reduce(redactFragments, redacted),
    path: path.map((part) => (secretKeys.includes(String(part)) ? SECRET_TOKEN : part)),
  };
}

/** Removes the excerpt from a syntax error, unless it is an ordinary key. */
export function redactSyntaxProblem({ code, message, excerpt }: YamlProblem): string {
  if (excerpt === undefined || excerpt === '') return message;
  if (code === 'duplicate_key' && KEY_SYNTAX.test(excerpt)) return message;
  return replaceWhole(message, excerpt, SECRET_TOKEN);
}

function* secretsIn(node: Tree, path: Path): Generator<string> {
  if (node instanceof Scalar) {
    if (node.text !== '' && (node.text.includes('://') || !isPublic(path))) yield node.text;
    return;
  }
  for (const [key, child] of isTreeMap(node) ? Object.entries(node) : node.entries())
    yield* secretsIn(child, [...path, key]);
}

function isPublic(path: Path): boolean {
  const key = path.findLast((part) => typeof part === 'string') ?? '';
  return PUBLIC_SECTIONS.has(path[0]) || PUBLIC_KEY.test(key);
}

/** A parser may quote any part of its input, shorten it with `...`, or change its case. */
function redactFragments(message: string, secret: string): string {
  const spellings = spellingsOf(secret.toLowerCase());
  return replaceQuoted(replaceWhole(message, secret, SECRET_TOKEN), (quoted) => {
    const fragment = quoted.replace(/\.{3}$/, '').toLowerCase();
    const isSecret = fragment !== '' && spellings.some((each) => each.includes(fragment));
    return isSecret ? SECRET_TOKEN : quoted;
  });
}

/** A check of several keys quotes whole values. */
function redactAll(message: string, secrets: readonly string[]): string {
  const redacted = secrets
    .filter((secret) => !isWord(secret))
    .reduce((text, secret) => replaceWhole(text, secret, SECRET_TOKEN), message);
  return replaceQuoted(redacted, (quoted) => (secrets.includes(quoted) ? SECRET_TOKEN : quoted));
}
