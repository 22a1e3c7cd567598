import { TemplateError } from '../text-template/errors.ts';
import { textMethod } from '../text-template/fmt/printer.ts';
import { type GoType, methodOf } from '../text-template/types.ts';
import { typeOf, type Value } from '../text-template/values.ts';
import { sprint } from './print.ts';
import { messageOf } from '../../base/errors.ts';
import { contentOf, dereferenced, safeContent } from './content.ts';
import { encodeJson } from './json.ts';

/**
 * For a JavaScript value: an expression without side effects. Anything but trusted text is encoded
 * as JSON.
 */
export function escapeJsValue(args: readonly Value[]): string {
  const values = args.map((arg) => dereferenced(arg, encodesItself));
  const [only] = values;
  if (values.length !== 1) return json(sprint(values));
  const known = safeContent(only);
  if (known?.type === 'JS') return known.text;
  if (known?.type === 'JSStr') return `"${known.text}"`;
  return json(isStringer(only) ? contentOf([only]).text : only);
}

function encodesItself(type: GoType): boolean {
  return methodOf(type, 'MarshalJSON') !== undefined;
}

function isStringer(value: Value): boolean {
  const type = typeOf(value);
  return type !== undefined && !encodesItself(type) && textMethod(type, 'String') !== undefined;
}

function json(value: Value): string {
  let encoded: string;
  try {
    encoded = encodeJson(value);
  } catch (error) {
    if (error instanceof TemplateError) throw error;
    return inComment(messageOf(error));
  }
  if (encoded === '') return ' null ';
  // Pad keywords and numbers, so that they do not merge with adjacent identifiers.
  return /^[$\w]|[$\w]$/.test(encoded) ? ` ${encoded} ` : encoded;
}

/**
 * The leading space keeps a preceding slash from starting a line comment. Sequences that could end
 * the comment or the script are broken up.
 */
function inComment(message: string): string {
  const text = message
    .replace(/<(\/?)script/giu, '\\x3C$1script')
    .replaceAll('*/', '* /')
    .replaceAll('<!--', '\\x3C!--');
  return ` /* ${text} */null `;
}
