import { byteLength } from './text/bytes.ts';
import { goQuoted } from './text/quote.ts';
import type { Complex } from './values.ts';

/** The source of a parse tree. */
export interface Source {
  /** The name passed to `parse` (not that of a `define`), for error messages. */
  readonly name: string;
  readonly text: string;
}

interface Positioned {
  readonly source: Source;
  /** Where the node starts in `source.text`, in UTF-16 units. */
  readonly offset: number;
}

/** Plain text between actions. */
export interface TextNode extends Positioned {
  readonly kind: 'text';
  text: string;
}

/** A comment with its markers; present only with `keepComments`. */
export interface CommentNode extends Positioned {
  readonly kind: 'comment';
  readonly text: string;
}

export interface ListNode extends Positioned {
  readonly kind: 'list';
  nodes: Statement[];
}

/** `{{pipeline}}`. */
export interface ActionNode extends Positioned {
  readonly kind: 'action';
  readonly pipe: PipeNode;
}

/** `$a, $b := command | command`. */
export interface PipeNode extends Positioned {
  readonly kind: 'pipe';
  /** The variables are assigned (`=`), not declared (`:=`). */
  readonly isAssign: boolean;
  readonly declarations: readonly VariableNode[];
  commands: CommandNode[];
}

/** One stage of a pipeline: an operand, or a function or method with its arguments. Never empty. */
export interface CommandNode extends Positioned {
  readonly kind: 'command';
  args: Operand[];
}

/** The name of a function. */
export interface IdentifierNode extends Positioned {
  readonly kind: 'identifier';
  readonly name: string;
}

/** `$name.Field.Field`: the first is the variable with its `$`. */
export interface VariableNode extends Positioned {
  readonly kind: 'variable';
  readonly path: readonly string[];
}

/** `.Field.Field`. */
export interface FieldNode extends Positioned {
  readonly kind: 'field';
  readonly path: readonly string[];
}

/** Field access on an operand: `(pipeline).Field.Field`. */
export interface ChainNode extends Positioned {
  readonly kind: 'chain';
  readonly operand: Operand;
  readonly path: readonly string[];
}

export interface DotNode extends Positioned {
  readonly kind: 'dot';
}

export interface NilNode extends Positioned {
  readonly kind: 'nil';
}

export interface BoolNode extends Positioned {
  readonly kind: 'bool';
  readonly value: boolean;
}

/** A number literal, with every representation that holds it exactly. */
export interface NumberNode extends Positioned {
  readonly kind: 'number';
  readonly int?: bigint;
  readonly uint?: bigint;
  readonly float?: number;
  readonly complex?: Complex;
  /** As written. */
  readonly text: string;
}

export interface StringNode extends Positioned {
  readonly kind: 'string';
  /** As written, with its quotes. */
  readonly quoted: string;
  readonly text: string;
}

export interface BranchNode extends Positioned {
  readonly kind: 'if' | 'with' | 'range';
  readonly pipe: PipeNode;
  readonly list: ListNode;
  readonly elseList?: ListNode | undefined;
}

/** `{{template "name" pipeline}}`; also the call that replaces a `{{block}}`. */
export interface TemplateNode extends Positioned {
  readonly kind: 'template';
  name: string;
  readonly pipe?: PipeNode | undefined;
}

export interface JumpNode extends Positioned {
  readonly kind: 'break' | 'continue';
}

export type Operand =
  | IdentifierNode
  | VariableNode
  | FieldNode
  | ChainNode
  | DotNode
  | NilNode
  | BoolNode
  | NumberNode
  | StringNode
  | PipeNode;

export type Statement =
  TextNode | CommentNode | ActionNode | BranchNode | TemplateNode | JumpNode | ListNode;

/**
 * A parse tree node. Copy a tree before rewriting it, as contextual escaping does; the mutable
 * fields of the copy may then be changed in place.
 */
export type Node = Statement | Operand | CommandNode;

/** One named template. */
export interface Tree {
  readonly name: string;
  readonly source: Source;
  readonly root: ListNode;
}

/** A deep copy, optionally renamed. */
export function copyTree(tree: Tree, name = tree.name): Tree {
  return { name, source: tree.source, root: copyNode(tree.root) };
}

export function copyNode<N extends Node>(node: N): N;
export function copyNode(node: Node): Node {
  switch (node.kind) {
    case 'list':
      return { ...node, nodes: node.nodes.map(copyNode) };
    case 'action':
      return { ...node, pipe: copyNode(node.pipe) };
    case 'pipe':
      return {
        ...node,
        declarations: [...node.declarations],
        commands: node.commands.map(copyNode),
      };
    case 'command':
      return { ...node, args: node.args.map(copyNode) };
    case 'chain':
      return { ...node, operand: copyNode(node.operand) };
    case 'if':
    case 'with':
    case 'range':
      return {
        ...node,
        pipe: copyNode(node.pipe),
        list: copyNode(node.list),
        elseList: node.elseList && copyNode(node.elseList),
      };
    case 'template':
      return { ...node, pipe: node.pipe && copyNode(node.pipe) };
    case 'text':
    case 'comment':
    case 'break':
    case 'continue':
    case 'identifier':
    case 'variable':
    case 'field':
    case 'dot':
    case 'nil':
    case 'bool':
    case 'number':
    case 'string':
      return { ...node };
  }
}

/** A command that calls a function by name, to be appended to a pipeline: `pipe.commands.push(callOf(…))`. */
export function callOf(name: string, at: Positioned): CommandNode {
  const { source, offset } = at;
  return {
    kind: 'command',
    source,
    offset,
    args: [{ kind: 'identifier', source, offset, name }],
  };
}

/**
 * Whether a tree has only whitespace and comments. An empty tree never replaces an existing
 * template.
 */
export function isEmptyTree(node: Node | undefined): boolean {
  if (node === undefined || node.kind === 'comment') return true;
  if (node.kind === 'list') return node.nodes.every(isEmptyTree);
  return node.kind === 'text' && node.text.trim() === '';
}

/** A node as template source, as error messages show it. */
export function nodeText(node: Node): string {
  switch (node.kind) {
    case 'text':
      return node.text;
    case 'comment':
      return `{{${node.text}}}`;
    case 'list':
      return node.nodes.map(nodeText).join('');
    case 'action':
      return `{{${nodeText(node.pipe)}}}`;
    case 'if':
    case 'with':
    case 'range':
      return branchText(node);
    case 'template':
      return `{{template ${goQuoted(node.name)}${node.pipe === undefined ? '' : ' ' + nodeText(node.pipe)}}}`;
    case 'break':
    case 'continue':
      return `{{${node.kind}}}`;
    case 'pipe':
      return pipeText(node);
    case 'command':
      return node.args.map(inParentheses).join(' ');
    case 'identifier':
      return node.name;
    case 'variable':
      return node.path.join('.');
    case 'field':
      return '.' + node.path.join('.');
    case 'chain':
      return [inParentheses(node.operand), ...node.path].join('.');
    case 'dot':
      return '.';
    case 'nil':
      return 'nil';
    case 'bool':
      return String(node.value);
    case 'number':
      return node.text;
    case 'string':
      return node.quoted;
  }
}

function branchText(node: BranchNode): string {
  const otherwise = node.elseList === undefined ? '' : `{{else}}${nodeText(node.elseList)}`;
  return `{{${node.kind} ${nodeText(node.pipe)}}}${nodeText(node.list)}${otherwise}{{end}}`;
}

function pipeText(pipe: PipeNode): string {
  const names = pipe.declarations.map(nodeText).join(', ');
  const declared = names === '' ? '' : `${names} ${pipe.isAssign ? '=' : ':='} `;
  return declared + pipe.commands.map(nodeText).join(' | ');
}

function inParentheses(node: Operand): string {
  return node.kind === 'pipe' ? `(${nodeText(node)})` : nodeText(node);
}

/**
 * The 1-based line of a node, and its column as Go counts it: the UTF-8 byte offset within the
 * line.
 */
export function locate(at: Positioned): { readonly line: number; readonly column: number } {
  const before = at.source.text.slice(0, at.offset);
  const lineStart = before.lastIndexOf('\n') + 1;
  let line = 1;
  for (let i = before.indexOf('\n'); i !== -1; i = before.indexOf('\n', i + 1)) line++;
  return { line, column: byteLength(before.slice(lineStart)) };
}
