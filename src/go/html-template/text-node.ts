import { type Context, isComment, isInScriptLiteral } from './context.ts';
import { contextAfterText } from './transition.ts';

/** The result of escaping the text between actions. */
export interface EscapedText {
  /** The context after it. */
  readonly context: Context;
  /** The replacement text; absent if unchanged. */
  readonly text?: string;
}

/**
 * Scans template text from a context. Strips comments, turns a `<` that starts no tag into `&lt;`,
 * and escapes script terminators inside JavaScript literals.
 */
export function escapeTextNode(before: Context, text: string): EscapedText {
  let c = before;
  let out = '';
  let isEdited = false;
  for (let i = 0; i < text.length;) {
    const [next, read] = contextAfterText(c, text.slice(i));
    const piece = rewritten(c, next, text, i, i + read);
    // An empty read in a comment means that the style's end tag follows; Go does not edit such
    // text.
    isEdited ||= piece !== undefined && read > 0;
    out += piece ?? text.slice(i, i + read);
    c = next;
    i += read;
  }
  return isEdited && c.state !== 'Error' ? { context: c, text: out } : { context: c };
}

/** The replacement for `text` from `start` to `end`; undefined if unchanged. */
function rewritten(
  c: Context,
  next: Context,
  text: string,
  start: number,
  end: number,
): string | undefined {
  const piece = text.slice(start, end);
  if (isComment(c.state) && c.delim === 'None') return commentReplacement(c, piece);
  if (isInScriptLiteral(c.state) && SCRIPT_TAG.test(piece))
    return piece.replace(SCRIPT_TAGS, '\\x3C$1');
  const startsComment = next.state !== c.state && isComment(next.state) && next.delim === 'None';
  if (c.state === 'Text' || c.state === 'RCDATA') {
    const tag = next.state === c.state ? -1 : piece.lastIndexOf('<');
    const length = tag < 0 ? piece.length : tag;
    const escaped = piece
      .slice(0, length)
      .replace(/</g, (lessThan, at: number) =>
        /^<!doctype/i.test(text.slice(start + at, start + at + 9)) ? lessThan : '&lt;',
      );
    if (startsComment) return escaped;
    return escaped.length === length ? undefined : escaped + piece.slice(length);
  }
  return startsComment ? piece.slice(0, -lengthOfCommentStart(next)) : undefined;
}

// Uses Unicode case folding, as Go does.
const SCRIPT_TAG = /<(script|\/script|!--)/iu;
const SCRIPT_TAGS = /<(script|\/script|!--)/giu;

/** A JavaScript block comment acts as a space, or as a newline if it contains one. */
function commentReplacement(c: Context, comment: string): string {
  if (c.state === 'JSBlockCmt') return /[\n\r\u2028\u2029]/.test(comment) ? '\n' : ' ';
  return c.state === 'CSSBlockCmt' ? ' ' : '';
}

function lengthOfCommentStart(comment: Context): number {
  if (comment.state === 'HTMLCmt' || comment.state === 'JSHTMLOpenCmt') return '<!--'.length;
  return comment.state === 'JSHTMLCloseCmt' ? '-->'.length : '/*'.length;
}
