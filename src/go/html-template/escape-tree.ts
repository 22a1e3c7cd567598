import {
  type ActionNode,
  type BranchNode,
  copyTree,
  type JumpNode,
  type ListNode,
  locate,
  type Node,
  type Statement,
  type TemplateNode,
  type TextNode,
  type Tree,
} from '../text-template/nodes.ts';
import { goQuoted } from '../text-template/text/quote.ts';
import { escapeAction } from './action.ts';
import {
  type Context,
  errorContext,
  formatContext,
  mangledName,
  sameContext,
  START,
} from './context.ts';
import type { EscaperName } from './escapers.ts';
import { HtmlTemplateError } from './html-template-error.ts';
import { errorAt, join } from './join.ts';
import { appendEscapers } from './pipeline.ts';
import { escapeTextNode } from './text-node.ts';

/** Limit on visited nodes: each nested loop doubles the work. */
const MAX_STEPS = 250_000;

/** Limit on nested calls and branches: a recursive template can keep creating new contexts. */
const MAX_DEPTH = 500;

/**
 * Rewrites a template and all that it calls, so that every action is escaped for its output context.
 * A template called in non-text contexts is copied once per context, under a derived name
 * (`name$htmltemplate_stateAttr_…`). The trees given are not changed.
 *
 * Throws `HtmlTemplateError` where the output could not be safe.
 */
export function escapeTemplates(lookup: Lookup, name: string): ReadonlyMap<string, Tree> {
  return new Escaper(lookup).escape(name);
}

/** Returns the unescaped tree of a template. */
type Lookup = (name: string) => Tree | undefined;

/** The contexts at the `break`s and `continue`s of a loop. */
type Jumps = (readonly [Context, JumpNode])[];

/** Tree edits that are valid only if the assumed output contexts turn out to be right. */
class PendingEdits {
  /** The context after a template, by its mangled name. */
  readonly outputs: Map<string, Context>;
  readonly called = new Set<string>();
  readonly actions = new Map<ActionNode, readonly EscaperName[]>();
  readonly templates = new Map<TemplateNode, string>();
  readonly texts = new Map<TextNode, string>();

  constructor(outputs: Iterable<readonly [string, Context]> = []) {
    this.outputs = new Map(outputs);
  }

  /** Merges edits whose assumptions held. */
  merge(other: PendingEdits): void {
    for (const [name, context] of other.outputs) this.outputs.set(name, context);
    for (const name of other.called) this.called.add(name);
    for (const [node, escapers] of other.actions) this.actions.set(node, escapers);
    for (const [node, name] of other.templates) this.templates.set(node, name);
    for (const [node, text] of other.texts) this.texts.set(node, text);
  }
}

class Escaper {
  readonly #lookup: Lookup;
  /** The rewritten trees, by mangled name. */
  readonly #copies = new Map<string, Tree>();
  #edits = new PendingEdits();
  #loops: Jumps[] = [];
  #steps = 0;
  #depth = 0;

  constructor(lookup: Lookup) {
    this.#lookup = lookup;
  }

  escape(name: string): ReadonlyMap<string, Tree> {
    const end = this.#call(START, undefined, name);
    if (end.problem !== undefined) throw new HtmlTemplateError(end.problem, name);
    if (end.state !== 'Text') {
      const description = `ends in a non-text context: ${formatContext(end)}`;
      throw new HtmlTemplateError({ code: 'ErrEndContext', description }, name);
    }
    for (const [node, escapers] of this.#edits.actions) appendEscapers(node.pipe, escapers);
    for (const [node, callee] of this.#edits.templates) node.name = callee;
    for (const [node, text] of this.#edits.texts) node.text = text;
    const { called } = this.#edits;
    return new Map([...this.#copies].filter(([mangled]) => called.has(mangled)));
  }

  /** The output context of a template called in context `c`. */
  #call(c: Context, node: TemplateNode | undefined, name: string): Context {
    const mangled = mangledName(c, name);
    this.#edits.called.add(mangled);
    const known = this.#edits.outputs.get(mangled);
    if (known !== undefined) return known;
    const tree = this.#copyOf(name, mangled);
    if (tree !== undefined) return this.#outputOf(c, tree);
    const description = `no such template ${goQuoted(name)}`;
    return node === undefined
      ? errorContext({ code: 'ErrNoSuchTemplate', description })
      : errorAt(node, 'ErrNoSuchTemplate', description);
  }

  #copyOf(name: string, mangled: string): Tree | undefined {
    const copy = this.#copies.get(mangled);
    if (copy !== undefined) return copy;
    const original = this.#lookup(name);
    if (original === undefined) return undefined;
    const made = copyTree(original, mangled);
    this.#copies.set(mangled, made);
    return made;
  }

  /**
   * Finds a fixed point for recursive templates: first assumes that the template ends in its start
   * context, then retries with the computed one.
   */
  #outputOf(c: Context, tree: Tree): Context {
    const first = this.#tryBody(c, tree);
    if (first.isConsistent) return first.context;
    const second = this.#tryBody(first.context, tree);
    if (second.isConsistent) return second.context;
    if (first.context.state === 'Error') return first.context;
    const description = `cannot compute output context for template ${tree.name}`;
    return errorAt(tree.root, 'ErrOutputContext', description);
  }

  #tryBody(
    assumed: Context,
    tree: Tree,
  ): { readonly context: Context; readonly isConsistent: boolean } {
    const outer = this.#edits;
    outer.outputs.set(tree.name, assumed);
    this.#edits = new PendingEdits(outer.outputs);
    const context = this.#list(assumed, tree.root);
    const inner = this.#edits;
    this.#edits = outer;
    const isConsistent =
      context.state !== 'Error' && (!inner.called.has(tree.name) || sameContext(assumed, context));
    if (isConsistent) outer.merge(inner);
    return { context, isConsistent };
  }

  #list(before: Context, list: ListNode | undefined): Context {
    let c = before;
    this.#depth++;
    for (const node of list?.nodes ?? []) {
      c = this.#node(c, node);
      if (c.state === 'Dead') break;
    }
    this.#depth--;
    return c;
  }

  #node(c: Context, node: Statement): Context {
    if (++this.#steps > MAX_STEPS || this.#depth > MAX_DEPTH)
      return errorAt(node, 'ErrOutputContext', 'the template is nested too deeply to be escaped');
    switch (node.kind) {
      case 'text':
        return this.#text(c, node);
      case 'action':
        return this.#action(c, node);
      case 'if':
      case 'with':
        return join(this.#list(c, node.list), this.#list(c, node.elseList), node, node.kind);
      case 'range':
        return this.#range(c, node);
      case 'template':
        return this.#template(c, node);
      case 'break':
      case 'continue':
        this.#loops.at(-1)?.push([c, node]);
        return { ...START, state: 'Dead' };
      case 'list':
        return this.#list(c, node);
      case 'comment':
        return c;
    }
  }

  #text(c: Context, node: TextNode): Context {
    const { context, text } = escapeTextNode(c, node.text);
    if (text !== undefined) this.#edits.texts.set(node, text);
    return context;
  }

  #action(c: Context, node: ActionNode): Context {
    const { context, escapers } = escapeAction(c, node);
    if (escapers !== undefined) this.#edits.actions.set(node, escapers);
    return context;
  }

  #template(c: Context, node: TemplateNode): Context {
    const mangled = mangledName(c, node.name);
    if (mangled !== node.name) this.#edits.templates.set(node, mangled);
    return this.#call(c, node, node.name);
  }

  /**
   * A loop body must end in a context from which it can run again, including at each `break` and
   * `continue`.
   */
  #range(c: Context, node: BranchNode): Context {
    const once = this.#body(() => this.#list(c, node.list));
    if (once.state === 'Error') return once;
    const again = this.#body(() => {
      const outer = this.#edits;
      this.#edits = new PendingEdits(outer.outputs);
      const context = this.#list(once, node.list);
      this.#edits = outer;
      const joined = join(once, context, node, 'range');
      return joined.state === 'Error' ? blame(joined, node, 'on range loop re-entry: ') : joined;
    });
    if (again.state === 'Error') return again;
    return join(again, this.#list(c, node.elseList), node, 'range');
  }

  #body(run: () => Context): Context {
    const jumps: Jumps = [];
    this.#loops.push(jumps);
    let c = run();
    this.#loops.pop();
    if (c.state === 'Error') return c;
    // Check breaks before continues, to report the same error as Go.
    for (const kind of ['break', 'continue'] as const) {
      for (const [context, jump] of jumps) {
        if (jump.kind !== kind) continue;
        c = join(c, context, jump, 'range');
        if (c.state === 'Error') return blame(c, jump, `at range loop ${kind}: `);
      }
    }
    return c;
  }
}

/** Attributes an error in a loop body to the loop. */
function blame(c: Context, node: Node, prefix: string): Context {
  if (c.problem !== undefined) {
    c.problem.line = locate(node).line;
    c.problem.description = prefix + c.problem.description;
  }
  return c;
}
