import { CodedError } from '../../base/errors.ts';
import { builtinFuncs } from './builtins/table.ts';
import { TemplateError } from './errors.ts';
import type { MissingKey } from './exec/environment.ts';
import { execute } from './exec/execute.ts';
import type { FuncMap } from './funcs.ts';
import { DEFAULT_LIMITS } from './limits.ts';
import type { Limits } from './limits.ts';
import { isEmptyTree } from './nodes.ts';
import type { Tree } from './nodes.ts';
import { parse } from './parse/parse.ts';
import { goQuoted } from './text/quote.ts';
import { toValue } from './values.ts';
import type { GoFunc } from './values.ts';

export interface TemplateSetOptions {
  /** Default: `default`, which yields no value. */
  readonly missingKey?: MissingKey;
  /** Default: `{{` and `}}`. */
  readonly delims?: readonly [left: string, right: string];
  readonly limits?: Partial<Limits>;
}

/**
 * A set of named templates and their functions: a Go `*template.Template` and all that
 * is associated with it.
 *
 * ```ts
 * const set = new TemplateSet().addFuncs({ upper: func([STRING], (s: string) => s.toUpperCase(), STRING) });
 * set.parse('greeting', 'Hello {{ .Name | upper }}!');
 * set.execute('greeting', { Name: 'world' }); // Hello WORLD!
 * ```
 */
export class TemplateSet {
  readonly #trees = new Map<string, Tree>();
  readonly #funcs = new Map<string, GoFunc>();
  readonly #builtins: ReadonlyMap<string, GoFunc>;
  readonly #missingKey: MissingKey;
  readonly #delims: readonly [string, string];
  readonly #limits: Limits;

  constructor(options: TemplateSetOptions = {}) {
    this.#missingKey = options.missingKey ?? 'default';
    this.#delims = options.delims ?? ['{{', '}}'];
    this.#limits = { ...DEFAULT_LIMITS, ...options.limits };
    this.#builtins = builtinFuncs(this.#limits.maxOutput);
  }

  /**
   * Adds functions, overriding built-ins of the same name. Add a function before parsing templates
   * that call it.
   */
  addFuncs(funcs: FuncMap): this {
    for (const [name, fun] of Object.entries(funcs)) {
      if (!/^[\p{L}_][\p{L}\p{Nd}_]*$/u.test(name))
        throw new CodedError(
          'template.function',
          `function name ${goQuoted(name)} is not a valid identifier`,
        );
      this.#funcs.set(name, fun);
    }
    return this;
  }

  hasFunction(name: string): boolean {
    return this.#funcs.has(name) || this.#builtins.has(name);
  }

  /**
   * Parses `text` as the template `name` and adds its definitions. Non-empty templates replace
   * existing ones of the same name. Throws `template.parse`.
   */
  parse(name: string, text: string): this {
    const hasFunction = (word: string): boolean => this.hasFunction(word);
    const trees = parse(name, text, { hasFunction, delims: this.#delims });
    for (const tree of trees.values())
      if (!this.#trees.has(tree.name) || !isEmptyTree(tree.root)) this.setTree(tree);
    return this;
  }

  /** Adds or replaces a tree. */
  setTree(tree: Tree): void {
    this.#trees.set(tree.name, tree);
  }

  /** Removes a template, so that even an empty one can replace it. Go uses `New` for this. */
  remove(name: string): this {
    this.#trees.delete(name);
    return this;
  }

  lookup(name: string): Tree | undefined {
    return this.#trees.get(name);
  }

  /** The names of all templates, in the order they were first added. */
  get names(): readonly string[] {
    return [...this.#trees.keys()];
  }

  /** An independent copy with the same templates and functions. */
  clone(): TemplateSet {
    const copy = new TemplateSet({
      missingKey: this.#missingKey,
      delims: this.#delims,
      limits: this.#limits,
    });
    for (const tree of this.#trees.values()) copy.setTree(tree);
    for (const [name, fun] of this.#funcs) copy.#funcs.set(name, fun);
    return copy;
  }

  /**
   * Executes a template on a `Value`, or on plain data that `toValue` accepts. Throws
   * `template.exec` with Go's message, or `template.limit`. `maxSteps` can only lower the set's
   * limit.
   */
  execute(name: string, data: unknown, maxSteps = Infinity): string {
    const tree = this.#trees.get(name);
    if (tree === undefined)
      throw new TemplateError('template.exec', `template: no template ${goQuoted(name)}`);
    return execute(tree, toValue(data), {
      lookup: (other) => this.#trees.get(other),
      funcs: this.#funcs,
      builtins: this.#builtins,
      missingKey: this.#missingKey,
      limits: { ...this.#limits, maxSteps: Math.min(maxSteps, this.#limits.maxSteps) },
    });
  }
}
