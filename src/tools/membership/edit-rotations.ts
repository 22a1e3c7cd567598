// Applies a membership plan to the text of the extensions file.
import { isDeepStrictEqual } from 'node:util';
import { CodedError } from '../../base/errors.ts';
import { isNull, Scalar, type Tree } from '../../base/schema/scalar.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { readYaml } from '../../go/yaml/document.ts';
import { styleOf } from '../../go/yaml/scalar-style.ts';
import { nodeAt, type YamlDocument } from '../../go/yaml/source.ts';
import type { FileText } from '../../config/extension-files/texts.ts';
import type { ListedRotation } from './plan/rotation-chain.ts';
import type { RotationConfig } from '../../on-call/schedules/schema.ts';
import { type Entry, flowValue, UnsafeEditError, YamlEditor } from './yaml-editor.ts';

const KEYS = ['start', 'end', 'every', 'members', 'active_time_intervals'] as const;

type Path = readonly (string | number)[];

/** A value before variable expansion, and the quote that it has in the file. */
interface Written {
  readonly text: string;
  readonly quote: string | undefined;
}

type WrittenRotation = Partial<Record<(typeof KEYS)[number], Written | readonly Written[]>>;

export interface RotationsEdit {
  readonly scheduleIndex: number;
  readonly before: readonly RotationConfig[];
  readonly after: readonly ListedRotation[];
}

/** Returns the new text of a file that loads. @throws CodedError with the rotations to write by hand, if the edit is not safe */
export function editRotations({ file, text }: FileText, edit: RotationsEdit): string {
  const document = readYaml(text);
  const path = ['schedules', edit.scheduleIndex, 'rotations'];
  const rotations = edit.after.map((listed) => {
    const old = edit.before[listed.index] ?? listed.config;
    return {
      ...listed,
      old,
      written: rewrite(document, [...path, listed.index], old, listed.config),
    };
  });
  try {
    const editor = new YamlEditor(text);
    for (const { config, old, index, isNew, written } of rotations) {
      const entries = entriesOf(written);
      if (isNew) editor.insertAfter([...path, index], entries);
      for (const entry of isNew ? [] : entries) {
        if (entry[0] === 'end' && config.endLocalMs !== old.endLocalMs)
          editor.set([...path, index], entry, 'start');
        if (entry[0] === 'members' && !isDeepStrictEqual(config.members, old.members))
          editor.set([...path, index], entry, 'every');
      }
    }
    const result = editor.result();
    verify(
      document,
      readYaml(result),
      path,
      rotations.map(({ written }) => written),
    );
    return result;
  } catch (error) {
    if (!(error instanceof UnsafeEditError)) throw error;
    const lines = rotations.map(({ written }) => {
      const pairs = entriesOf(written).map(([key, value]) => `${key}: ${flowValue(value)}`);
      return `\n  - { ${pairs.join(', ')} }`;
    });
    const advice = `replace the schedule's rotations by hand with:${lines.join('')}`;
    throw new CodedError(error.code, `cannot edit ${file} safely: ${error.message}; ${advice}`);
  }
}

/** The values of `config`. Those that `old` has too are spelled as in the file, so that `${...}` stays. */
function rewrite(
  document: YamlDocument,
  path: Path,
  old: RotationConfig,
  config: RotationConfig,
): WrittenRotation {
  const written = readRotation(document, path);
  const [start] = [written.start ?? []].flat();
  const members = [written.members ?? []].flat();
  const time = (localMs: number): Written => ({
    text: toTimestamp(localMs)
      .slice(0, 16)
      .replace('T', start?.text[10] === ' ' ? ' ' : 'T'),
    quote: start?.quote,
  });
  return {
    ...written,
    ...(config.startLocalMs !== old.startLocalMs && { start: time(config.startLocalMs) }),
    ...(config.endLocalMs !== old.endLocalMs && { end: time(config.endLocalMs ?? NaN) }),
    members: config.members.map(
      (name) => members[old.members.indexOf(name)] ?? { text: name, quote: members[0]?.quote },
    ),
  };
}

/** Resolves aliases and merge keys. */
function readRotation({ tree, sources, text }: YamlDocument, path: Path): WrittenRotation {
  const read = (node: Tree): Written => ({
    text: node instanceof Scalar ? node.text : '',
    quote: /['"]/.exec(text.charAt(sources.offsetOf(node) ?? -1))?.[0],
  });
  return Object.fromEntries(
    KEYS.flatMap((key) => {
      const node = nodeAt(tree, [...path, key]);
      if (node === undefined || isNull(node)) return [];
      return [[key, Array.isArray(node) ? node.map(read) : read(node)]];
    }),
  );
}

function entriesOf(rotation: WrittenRotation): readonly Entry[] {
  return KEYS.flatMap((key): Entry[] => {
    const value = rotation[key];
    if (value === undefined) return [];
    return [[key, 'text' in value ? printScalar(value) : value.map(printScalar)]];
  });
}

/** The result is valid in both block and flow style. */
function printScalar({ text, quote }: Written): string {
  const style = styleOf(text, { inFlow: true, isKey: false });
  if (quote === '"' || style === 'double') return JSON.stringify(text);
  return style === 'plain' && quote === undefined ? text : `'${text.replaceAll("'", "''")}'`;
}

/** Checks that the rotations are the expected ones, and that no other value has changed, as it would through an anchor. */
function verify(
  before: YamlDocument,
  after: YamlDocument,
  path: Path,
  expected: readonly WrittenRotation[],
): void {
  if (after.tree === undefined) throw new UnsafeEditError('the result would not be valid YAML');
  const textsOf = (value: unknown): string =>
    JSON.stringify(value, (key, each: unknown) => (key === 'quote' ? undefined : each));
  const inOrder = (rotation: WrittenRotation): unknown => KEYS.map((key) => rotation[key]);
  const actual = expected.map((_, index) => readRotation(after, [...path, index]));
  if (
    textsOf(actual.map(inOrder)) !== textsOf(expected.map(inOrder)) ||
    !isDeepStrictEqual(valuesExcept(before.tree, path), valuesExcept(after.tree, path))
  )
    throw new UnsafeEditError('a YAML anchor shares the rotation with another part of the file');
}

/** The texts of a tree, without the subtree at `path`. */
function valuesExcept(node: Tree | undefined, path: Path | undefined): unknown {
  if (node === undefined || path?.length === 0) return undefined;
  if (node instanceof Scalar) return node.text;
  return Object.entries<Tree>(node as Record<string, Tree>).map(([key, child]) => [
    key,
    valuesExcept(child, key === String(path?.[0]) ? path?.slice(1) : undefined),
  ]);
}
