import { isAlias, isMap, isScalar, isSeq } from 'yaml';
import type { Document, Node, Pair, Scalar as YamlScalar, YAMLMap, YAMLSeq } from 'yaml';
import { CodedError, messageOf } from '../../base/errors.ts';
import { Scalar, DUPLICATE_KEYS } from '../../base/schema/scalar.ts';
import type { Tree, TreeMap } from '../../base/schema/scalar.ts';
import { excessiveAliasing, MAX_ALIASED_LENGTH, MAX_NODES } from './alias-limit.ts';
import { mergeValues } from './merge.ts';
import { quotedScalar, resolvePlain, taggedScalar } from './resolve-scalar.ts';
import { emptyRecord, SourceMap } from './source.ts';
import type { YamlDocument, YamlProblem } from './source.ts';

const TOO_MUCH_TEXT = `yaml: aliases expand to more than ${MAX_ALIASED_LENGTH} characters: use fewer aliases, or move long texts to a template file`;

/** An anchor is `unfinished` while its own node is being read, which detects self-references. */
type Anchor =
  { readonly tree: Tree; readonly nodeCount: number; readonly textLength: number } | 'unfinished';

interface Folded {
  readonly items: readonly Tree[];
  readonly nodeCount: number;
  readonly textLength: number;
}

/** Rewrites the text of a scalar before it is typed. Not applied to keys. @throws CodedError */
export type Substitute = (text: string) => string;

/** Converts the parser's nodes to a tree and records their offsets. Use one instance per document. */
export class TreeReader {
  readonly sources = new SourceMap();
  readonly #problems: YamlProblem[] = [];
  readonly #anchors = new Map<string, Anchor>();
  /** List items that were read ahead, by the offset of their placeholder. */
  readonly #folded = new Map<number, Folded>();
  /** Counts an aliased node once per alias, to detect alias bombs. */
  #nodeCount = 0;
  #aliasedNodeCount = 0;
  /** Characters of all keys and values, counted in the same way. */
  #textLength = 0;
  #aliasedTextLength = 0;

  readonly #text: string;
  readonly #substitute: Substitute | undefined;

  constructor(text: string, substitute: Substitute | undefined) {
    this.#text = text;
    this.#substitute = substitute;
  }

  /** Requires a document without syntax errors. */
  read(document: Document.Parsed): YamlDocument {
    try {
      const tree = document.contents === null ? undefined : this.#node(document.contents);
      if (excessiveAliasing(this.#aliasedNodeCount, this.#nodeCount)) throw new AliasBomb();
      return this.#result(this.#problems.length > 0 ? undefined : tree, this.#problems);
    } catch (error) {
      if (!(error instanceof AliasBomb)) throw error;
      const { message, offset } = error;
      return this.#result(undefined, [{ code: 'too_large', message, offset }]);
    }
  }

  /**
   * Reads items that have no anchors or aliases, for a placeholder at `offset`. Returns false if they have a problem, which
   * `read` then reports in document order.
   */
  readAhead(list: YAMLSeq, offset: number): boolean {
    const items = this.#list(list);
    const isValid = this.#problems.length === 0;
    if (isValid)
      this.#folded.set(offset, { items, nodeCount: this.#nodeCount, textLength: this.#textLength });
    this.#problems.length = this.#nodeCount = this.#textLength = 0;
    return isValid;
  }

  #result(tree: Tree | undefined, problems: readonly YamlProblem[]): YamlDocument {
    return { text: this.#text, tree, sources: this.sources, problems };
  }

  #node(node: Node | null, isKey = false): Tree {
    const nodesBefore = this.#nodeCount++;
    const lengthBefore = this.#textLength;
    if (node === null) return new Scalar('', null, '!!null');
    if (isAlias(node)) return this.#alias(node.source, offsetOf(node));
    const anchor = node.anchor;
    if (anchor !== undefined) this.#anchors.set(anchor, 'unfinished');
    const tree = this.#content(node, isKey);
    // A key becomes part of the tree only through an alias.
    if (!isKey || anchor !== undefined) this.sources.setOffset(tree, offsetOf(node));
    if (anchor !== undefined)
      this.#anchors.set(anchor, {
        tree,
        nodeCount: this.#nodeCount - nodesBefore,
        textLength: this.#textLength - lengthBefore,
      });
    return tree;
  }

  #content(node: Node, isKey: boolean): Tree {
    if (isScalar(node)) return isKey ? this.#scalar(node, textOf(node)) : this.#value(node);
    if (isSeq(node)) return this.#list(node);
    return isMap(node) ? this.#map(node) : new Scalar('', null, '!!null');
  }

  #alias(name: string, offset: number): Tree {
    const target = this.#anchors.get(name);
    if (target === undefined || target === 'unfinished') {
      const message =
        target === undefined
          ? `unknown anchor '${name}' referenced`
          : `anchor '${name}' value contains itself`;
      this.#problem('bad_alias', `yaml: ${message}`, offset, name);
      return new Scalar('', null, '!!null');
    }
    this.#nodeCount += target.nodeCount;
    this.#aliasedNodeCount += target.nodeCount;
    // Merges copy their entries, so an alias bomb must be stopped early.
    if (this.#nodeCount >= MAX_NODES) throw new AliasBomb();
    this.#textLength += target.textLength;
    this.#aliasedTextLength += target.textLength;
    if (this.#aliasedTextLength > MAX_ALIASED_LENGTH) throw new AliasBomb(TOO_MUCH_TEXT, offset);
    return target.tree;
  }

  #value(node: YamlScalar): Scalar {
    const written = textOf(node);
    const text = this.#expandVariables(written, offsetOf(node));
    const typed = this.#scalar(node, text);
    if (text === written) return typed;
    // A password that happens to be `null` or `~` must not vanish.
    const scalar = typed.value === null && text !== '' ? quotedScalar(text) : typed;
    this.sources.markSubstituted(scalar, written);
    return scalar;
  }

  #expandVariables(text: string, offset: number): string {
    try {
      return this.#substitute?.(text) ?? text;
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      this.#problem(error.code, error.message, offset);
      return text;
    }
  }

  #scalar(node: YamlScalar, text: string): Scalar {
    this.#textLength += text.length;
    try {
      if (node.tag !== undefined) return taggedScalar(text, node.tag);
    } catch (error) {
      this.#problem('bad_tag', `yaml: ${messageOf(error)}`, offsetOf(node), text);
    }
    if (node.type === 'QUOTE_DOUBLE') this.#checkEscapes(node);
    return node.type === undefined || node.type === 'PLAIN'
      ? resolvePlain(text)
      : quotedScalar(text);
  }

  /** Rejects `\/`, which YAML 1.2 allows but Alertmanager does not. */
  #checkEscapes(node: YamlScalar): void {
    const [start = 0, end = 0] = node.range ?? [];
    const source = this.#text.slice(start, end);
    const at = source.search(/(?<=(?:^|[^\\])(?:\\\\)*)\\\//);
    if (at < 0) return;
    this.#problem('yaml_syntax', 'yaml: found unknown escape character', start + at);
  }

  #list(node: YAMLSeq): readonly Tree[] {
    const items: Tree[] = [];
    for (const item of node.items as (Node | null)[])
      items.push(...(this.#unfold(item) ?? [this.#node(item)]));
    // A copy has no spare capacity, which would be most of the size of a short list.
    return items.slice();
  }

  /** The items that a placeholder stands for. Undefined for any other node. */
  #unfold(node: Node | null): readonly Tree[] | undefined {
    const folded = isScalar(node) && node.value === '~' && this.#folded.get(offsetOf(node));
    if (!folded) return undefined;
    this.#nodeCount += folded.nodeCount;
    this.#textLength += folded.textLength;
    return folded.items;
  }

  #map(node: YAMLMap): TreeMap {
    const builder = new MapBuilder(this.sources);
    for (const pair of node.items as Pair<Node | null, Node | null>[]) this.#pair(pair, builder);
    this.sources.setKeyOffsets(builder.entries, builder.offsets);
    return builder.entries;
  }

  #pair({ key, value }: Pair<Node | null, Node | null>, builder: MapBuilder): void {
    const offset = offsetOf(key);
    if (isScalar(key) && key.value === '<<' && key.type === 'PLAIN') {
      this.#merge(value, offset, builder);
      return;
    }
    const name = this.#node(key, true);
    const tree = this.#node(value);
    if (!(name instanceof Scalar)) {
      // Unquoted, `{{ .Value }}` is a map whose key is a map.
      const advice = isMap(key) ? '; quote a template that starts with {{' : '';
      this.#problem('yaml_syntax', `yaml: invalid map key: expected a scalar${advice}`, offset);
      return;
    }
    const text = name.value === null ? '' : name.text;
    if (text === '__proto__') {
      this.#problem('unknown_key', 'the key __proto__ is not supported', offset);
    } else if (!builder.add(text, tree, offset)) {
      this.#problem('duplicate_key', `field ${text} already set`, offset, text);
    }
  }

  #merge(value: Node | null, offset: number, builder: MapBuilder): void {
    const merged = this.#node(value);
    // Earlier maps in a merge list take precedence, so they are applied last.
    const layers = isList(merged) ? merged.toReversed() : [merged];
    for (const layer of layers) {
      if (layer instanceof Scalar || isList(layer)) {
        const message = 'map merge requires map or sequence of maps as the value';
        this.#problem('yaml_syntax', `yaml: ${message}`, offset);
        return;
      }
      builder.merge(layer, (key) => this.sources.keyOffset(layer, key) ?? offset);
    }
  }

  #problem(code: string, message: string, offset: number, excerpt?: string): void {
    this.#problems.push({ code, message, offset, ...(excerpt !== undefined && { excerpt }) });
  }
}

/** Builds a map. As in Go, the later entry wins, whether it is explicit or merged. */
class MapBuilder {
  readonly entries: Record<string, Tree> & { [DUPLICATE_KEYS]?: Set<string> } = emptyRecord();
  readonly offsets = emptyRecord<number>();
  readonly #ownKeys = new Set<string>();
  readonly #duplicates = new Set<string>();
  readonly #sources: SourceMap;

  constructor(sources: SourceMap) {
    this.#sources = sources;
  }

  /** Returns false if the key was already set explicitly. */
  add(key: string, value: Tree, offset: number): boolean {
    if (this.#ownKeys.has(key)) return false;
    this.#ownKeys.add(key);
    this.#set(key, value, offset);
    return true;
  }

  merge(layer: TreeMap, offsetOfKey: (key: string) => number): void {
    for (const [key, value] of Object.entries(layer)) this.#set(key, value, offsetOfKey(key));
    for (const key of layer[DUPLICATE_KEYS] ?? []) this.#markDuplicate(key);
  }

  #set(key: string, value: Tree, offset: number): void {
    const earlier = this.entries[key];
    if (earlier !== undefined) this.#markDuplicate(key);
    this.entries[key] = earlier === undefined ? value : mergeValues(earlier, value, this.#sources);
    this.offsets[key] = offset;
  }

  #markDuplicate(key: string): void {
    this.#duplicates.add(key);
    this.entries[DUPLICATE_KEYS] = this.#duplicates;
  }
}

/** Aborts reading a document with excessive aliasing. */
class AliasBomb extends Error {
  readonly offset: number;

  constructor(message = 'yaml: document contains excessive aliasing', offset = 0) {
    super(message);
    this.offset = offset;
  }
}

function isList(tree: Tree): tree is readonly Tree[] {
  return Array.isArray(tree);
}

function textOf(node: YamlScalar): string {
  return typeof node.value === 'string' ? node.value : '';
}

function offsetOf(node: Node | null): number {
  return node?.range?.[0] ?? 0;
}
