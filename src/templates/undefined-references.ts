import { locate } from '../go/text-template/nodes.ts';
import type { ListNode, Statement, TemplateNode, Tree } from '../go/text-template/nodes.ts';

/** A call to an undefined template. */
export interface UndefinedReference {
  /** 1-based. */
  readonly line: number;
  /** 1-based. */
  readonly column: number;
  readonly name: string;
}

/** Finds calls to undefined templates, which would otherwise fail only when executed. */
export function undefinedReferences(
  tree: Tree,
  isDefined: (name: string) => boolean,
): readonly UndefinedReference[] {
  return callsIn(tree.root)
    .filter(({ name }) => !isDefined(name))
    .map((call) => {
      const { line, column } = locate(call);
      return { line, column: column + 1, name: call.name };
    });
}

/** The names of the templates that a template calls directly. */
export function calledTemplates(tree: Tree): readonly string[] {
  return callsIn(tree.root).map(({ name }) => name);
}

function callsIn(list: ListNode | undefined): readonly TemplateNode[] {
  return list?.nodes.flatMap(callsInStatement) ?? [];
}

function callsInStatement(node: Statement): readonly TemplateNode[] {
  switch (node.kind) {
    case 'template':
      return [node];
    case 'list':
      return callsIn(node);
    case 'if':
    case 'with':
    case 'range':
      return [...callsIn(node.list), ...callsIn(node.elseList)];
    case 'text':
    case 'comment':
    case 'action':
    case 'break':
    case 'continue':
      return [];
  }
}
