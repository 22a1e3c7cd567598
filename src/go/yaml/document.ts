import { isMap, isScalar } from 'yaml';
import type { Document } from 'yaml';
import { finish, type Steps } from '../../base/time-slices.ts';
import { indentQuoted } from './indent-quoted.ts';
import { firstControlCharacter, SourceMap, syntaxMessage } from './source.ts';
import type { IgnoredDocuments, YamlDocument } from './source.ts';
import { compose, TokenStream } from './token-stream.ts';
import { type Substitute, TreeReader } from './tree-reader.ts';

const LEXEMES_PER_STEP = 1000;

/** In characters; six times the largest known configuration. */
export const MAX_DOCUMENT_LENGTH = 8 * 1024 * 1024;

/**
 * Parses the first YAML document like Go's yaml.v2: YAML 1.1 scalars, anchors, aliases and merge keys, and no
 * duplicate keys. Never throws. Only the first syntax error is reported, because later ones usually follow from it.
 */
export function readYaml(input: string, substitute?: Substitute): YamlDocument {
  return finish(readYamlInSteps(input, substitute));
}

/** Like `readYaml`, but yields regularly so that it does not block the event loop. */
export function* readYamlInSteps(
  input: string,
  substitute?: Substitute,
  lexemesPerStep = LEXEMES_PER_STEP,
): Steps<YamlDocument> {
  // A lone carriage return also ends a line. The replacement preserves offsets.
  const text = input.replace(/\r(?!\n)/g, '\n');
  if (text.length > MAX_DOCUMENT_LENGTH) {
    const message = `file too large: expected at most ${MAX_DOCUMENT_LENGTH} characters`;
    return invalidDocument(text, message, 0, 'too_large');
  }
  const control = firstControlCharacter(text);
  if (control >= 0)
    return invalidDocument(text, 'yaml: control characters are not allowed', control);
  const directive = /^%YAML[ \t]+(?!1\.1\b)/m.exec(text.split(/^---/m, 1)[0] ?? '');
  if (directive !== null) {
    return invalidDocument(text, 'yaml: found incompatible YAML document', directive.index);
  }
  try {
    return yield* readDocument(text, substitute, lexemesPerStep);
  } catch (error) {
    // The parser is recursive, so deep nesting overflows the stack.
    if (error instanceof RangeError) return invalidDocument(text, 'yaml: nested too deeply', 0);
    throw error;
  }
}

function* readDocument(
  text: string,
  substitute: Substitute | undefined,
  lexemesPerStep: number,
): Steps<YamlDocument> {
  const reader = new TreeReader(text, substitute);
  const documents = compose(yield* new TokenStream(reader).read(text, lexemesPerStep));
  const document = documents.next().value;
  yield;
  if (document === undefined)
    return { text, tree: undefined, sources: new SourceMap(), problems: [] };
  const [error] = document.errors;
  if (error === undefined) {
    const ignored = yield* summarizeIgnored(documents);
    return { ...reader.read(document), ...(ignored && { ignored }) };
  }
  const indented = indentQuoted(text);
  if (indented !== undefined) return yield* readDocument(indented, substitute, lexemesPerStep);
  return invalidDocument(text, `yaml: ${syntaxMessage(error)}`, error.pos[0]);
}

function invalidDocument(
  text: string,
  message: string,
  offset: number,
  code = 'yaml_syntax',
): YamlDocument {
  return {
    text,
    tree: undefined,
    sources: new SourceMap(),
    problems: [{ code, message, offset }],
  };
}

/** Their syntax errors are ignored too, as in Alertmanager. */
function* summarizeIgnored(
  documents: Iterable<Document.Parsed>,
): Steps<IgnoredDocuments | undefined> {
  let offset: number | undefined;
  const keys = new Map<string, number>();
  for (const { contents, range } of documents) {
    yield;
    if (contents === null || contents.range[0] === contents.range[1]) continue;
    offset ??= range[0];
    for (const { key } of isMap(contents) ? contents.items : [])
      if (isScalar(key)) keys.set(String(key.value), key.range[0]);
  }
  return offset === undefined ? undefined : { offset, keys };
}
