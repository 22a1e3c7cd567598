import { hash } from 'node:crypto';
import { type ListNode, nodeText, type Statement } from '../go/text-template/nodes.ts';
import type { TemplateSet } from '../go/text-template/template-set.ts';

/**
 * Changes if the template, or one that it calls directly or not, changes other than in its name, comments or notation.
 * A template without actions is its own fingerprint.
 */
export function templateFingerprint(set: TemplateSet, name: string): string {
  const fingerprints = new Map<string, string>();

  function ofTemplate(called: string): string {
    const known = fingerprints.get(called);
    if (known !== undefined) return known;
    // The name stands for a recursive or undefined template.
    fingerprints.set(called, `{{template ${JSON.stringify(called)}}}`);
    const root = set.lookup(called)?.root;
    if (root !== undefined) fingerprints.set(called, ofBody(root));
    return ofTemplate(called);
  }

  function ofBody(root: ListNode): string {
    const [only, other] = root.nodes;
    const isAlias = only?.kind === 'template' && only.pipe && nodeText(only.pipe) === '.';
    return isAlias === true && other === undefined ? ofTemplate(only.name) : ofNode(root);
  }

  function ofNode(node: Statement | undefined): string {
    if (node === undefined) return '';
    if (node.kind === 'list') return node.nodes.map(ofNode).join('');
    if (node.kind === 'template')
      return `{{template ${hash('sha256', ofTemplate(node.name))} ${node.pipe ? nodeText(node.pipe) : ''}}}`;
    if (!('list' in node)) return nodeText(node);
    return `{{${node.kind} ${nodeText(node.pipe)}}}${ofNode(node.list)}{{else}}${ofNode(node.elseList)}{{end}}`;
  }

  return ofTemplate(name);
}
