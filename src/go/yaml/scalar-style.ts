import { resolvePlain } from './resolve-scalar.ts';

export type ScalarStyle = 'plain' | 'single' | 'double' | 'literal';

/** `inFlow` means inside `[…]` or `{…}`. */
export interface ScalarContext {
  readonly inFlow: boolean;
  readonly isKey: boolean;
}

/** The styles that can represent a string. Source: libyaml's `analyze_scalar`. */
interface Analysis {
  readonly flowPlain: boolean;
  readonly blockPlain: boolean;
  readonly single: boolean;
  readonly block: boolean;
}

const BREAKS = '\\r\\n\\x85\\u2028\\u2029';
const HAS_BREAK = new RegExp(`[${BREAKS}]`);
const BREAK_SPACE = new RegExp(`[${BREAKS}] `);
const SPACE_BREAK = new RegExp(` [${BREAKS}]`);
const OUTER_SPACE = new RegExp(`^[ ${BREAKS}]|[ ${BREAKS}]$`);
/** Matches most keys and names, which need no analysis. */
const WORD = /^[a-z][\w./@-]*$/i;

export function hasBreak(text: string): boolean {
  return HAS_BREAK.test(text);
}

/** Whether libyaml prints the string without escapes. */
export function isPrintable(text: string): boolean {
  return !/[^\n\x20-\x7e\xa0-\ud7ff\ue000-\ufefe\uff00-\ufffd]/.test(text);
}

/** The style that Go's yaml.v2 chooses so that the value parses back as a string. */
export function styleOf(text: string, context: ScalarContext): ScalarStyle {
  if (WORD.test(text)) return resolvePlain(text).tag === '!!str' ? 'plain' : 'double';
  const isMultiline = hasBreak(text);
  if (context.isKey && isMultiline) return 'double';
  const allowed = analyze(text);
  if (text.includes('\n')) {
    return allowed.block && !context.inFlow && !context.isKey ? 'literal' : 'double';
  }
  if (!parsesAsString(text)) return 'double';
  if (context.inFlow ? allowed.flowPlain : allowed.blockPlain) return 'plain';
  return allowed.single ? 'single' : 'double';
}

/** Whether the unquoted text parses as a string. */
function parsesAsString(text: string): boolean {
  if (resolvePlain(text).tag !== '!!str') return false;
  return !/^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/.test(text);
}

function analyze(text: string): Analysis {
  const hasOuterSpace = OUTER_SPACE.test(text);
  const breakSpace = BREAK_SPACE.test(text);
  const special = SPACE_BREAK.test(text) || !isPrintable(text);
  const flowIndicators = /^(?:---|\.\.\.|[#,[\]{}&*!|>'"%@`?:]|-(?:[ \t]|$))|.[,?[\]{}:]|[\s\0]#/s;
  const blockIndicators =
    /^(?:---|\.\.\.|[#,[\]{}&*!|>'"%@`]|[?:-](?:[ \t]|$))|.:(?:[ \t]|$)|[\s\0]#/s;
  const plain = !hasOuterSpace && !breakSpace && !special && !hasBreak(text);
  return {
    flowPlain: plain && !flowIndicators.test(text),
    blockPlain: plain && !blockIndicators.test(text),
    single: !breakSpace && !special,
    block: !special && !text.endsWith(' '),
  };
}
