import { TemplateError } from '../text-template/errors.ts';
import type { FuncMap } from '../text-template/funcs.ts';
import type { Tree } from '../text-template/nodes.ts';
import { TemplateSet } from '../text-template/template-set.ts';
import { goQuoted } from '../text-template/text/quote.ts';
import { escapeTemplates } from './escape-tree.ts';
import { ESCAPERS } from './escapers.ts';

/**
 * Templates whose output is HTML: each value is escaped for its output context, so that data cannot change
 * the structure of a page or run scripts in it. A Go `*html/template.Template` and all that is associated with it.
 *
 * ```ts
 * const set = new HtmlTemplateSet();
 * set.parse('link', '<a href="/search?q={{ .Query }}" title="{{ .Query }}">{{ .Query }}</a>');
 * set.execute('link', { Query: 'a<b & "c"' });
 * ```
 *
 * A template is escaped when it is first executed, with all that it calls; that is also when its escaping errors
 * are found. Unlike in Go, templates may be added later too, and what was executed before makes no difference.
 */
export class HtmlTemplateSet {
  readonly #set: TemplateSet;
  /** Escaped template sets, by entry point. */
  readonly #escaped = new Map<string, TemplateSet>();

  /** Takes ownership of a text template set, with its options, functions and templates. */
  constructor(set = new TemplateSet()) {
    this.#set = set;
  }

  /** Adds functions, as `TemplateSet.addFuncs`. */
  addFuncs(funcs: FuncMap): this {
    this.#escaped.clear();
    this.#set.addFuncs(funcs);
    return this;
  }

  /** Parses a text and adds its templates, as `TemplateSet.parse`. Throws `template.parse`. */
  parse(name: string, text: string): this {
    this.#escaped.clear();
    this.#set.parse(name, text);
    return this;
  }

  /** Returns the unescaped tree. */
  lookup(name: string): Tree | undefined {
    return this.#set.lookup(name);
  }

  /** The names of all templates, in the order they were first added. */
  get names(): readonly string[] {
    return this.#set.names;
  }

  /** An independent copy with the same templates and functions. */
  clone(): HtmlTemplateSet {
    return new HtmlTemplateSet(this.#set.clone());
  }

  /**
   * Escapes a template without executing it. Throws `HtmlTemplateError` if its output cannot be
   * made safe, or `template.exec` if it is undefined.
   */
  escape(name: string): void {
    this.#escapedSet(name);
  }

  /**
   * Runs a template over data, as `TemplateSet.execute`. Throws as `escape` does, `template.exec` with Go's message,
   * or `template.limit`.
   */
  execute(name: string, data: unknown, maxSteps?: number): string {
    return this.#escapedSet(name).execute(name, data, maxSteps);
  }

  #escapedSet(name: string): TemplateSet {
    const known = this.#escaped.get(name);
    if (known !== undefined) return known;
    if (this.#set.lookup(name) === undefined)
      throw new TemplateError('template.exec', `html/template: ${goQuoted(name)} is undefined`);
    const escaped = this.#set.clone().addFuncs(ESCAPERS);
    const trees = escapeTemplates((other) => this.#set.lookup(other), name);
    for (const tree of trees.values()) escaped.setTree(tree);
    this.#escaped.set(name, escaped);
    return escaped;
  }
}
