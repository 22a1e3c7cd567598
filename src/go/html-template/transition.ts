import { type Context, errorContext, START, type State, type Step } from './context.ts';
import { unescapeHtml } from './entities.ts';
import { isJsMimeType } from './mime-type.ts';
import { goQuoted } from '../text-template/text/quote.ts';
import { indexOfAny } from './text.ts';
import { stepCss, stepCssString } from './transition-css.ts';
import {
  stepAfterName,
  stepAttributeName,
  stepBeforeValue,
  stepComment,
  stepMetaContent,
  stepMetaContentUrl,
  stepSpecialTagEnd,
  stepTag,
  stepText,
  stepUrl,
} from './transition-html.ts';
import { stepJs, stepJsRegexp, stepJsString, stepJsTemplate } from './transition-js.ts';

/** Consumes a prefix of `s` and returns the next context. */
type Transition = (c: Context, s: string) => Step;

const stay: Transition = (c, s) => [c, s.length];

const TRANSITIONS: Readonly<Record<State, Transition>> = {
  Text: stepText,
  Tag: stepTag,
  AttrName: stepAttributeName,
  AfterName: stepAfterName,
  BeforeValue: stepBeforeValue,
  HTMLCmt: stepComment,
  RCDATA: stepSpecialTagEnd,
  Attr: stay,
  URL: stepUrl,
  Srcset: stepUrl,
  JS: stepJs,
  JSDqStr: stepJsString,
  JSSqStr: stepJsString,
  JSTmplLit: stepJsTemplate,
  JSRegexp: stepJsRegexp,
  JSBlockCmt: stepBlockComment,
  JSLineCmt: stepLineComment,
  JSHTMLOpenCmt: stepLineComment,
  JSHTMLCloseCmt: stepLineComment,
  CSS: stepCss,
  CSSDqStr: stepCssString,
  CSSSqStr: stepCssString,
  CSSDqURL: stepCssString,
  CSSSqURL: stepCssString,
  CSSURL: stepCssString,
  CSSBlockCmt: stepBlockComment,
  CSSLineCmt: stepLineComment,
  Error: stay,
  MetaContent: stepMetaContent,
  MetaContentURL: stepMetaContentUrl,
  Dead: stay,
};

/** The characters that end an attribute value. */
export const VALUE_ENDS: Readonly<Record<Context['delim'], string>> = {
  None: '',
  DoubleQuote: '"',
  SingleQuote: "'",
  SpaceOrTagEnd: ' \t\n\f\r>',
};

/** One transition of `state`, ignoring the end tag of the enclosing element. */
export function transition(state: State, c: Context, s: string): Step {
  return TRANSITIONS[state](c, s);
}

/** Consumes some tokens from the start of `s` and returns the context after them. */
export function contextAfterText(c: Context, s: string): Step {
  if (c.delim !== 'None') return stepValue(c, s);
  const [ended, upTo] = stepSpecialTagEnd(c, s);
  return upTo === 0 ? [ended, 0] : transition(c.state, c, s.slice(0, upTo));
}

/**
 * Consumes an attribute value. Returns the context inside it if it continues, otherwise the tag
 * context.
 */
function stepValue(c: Context, s: string): Step {
  const end = indexOfAny(s, VALUE_ENDS[c.delim]);
  const value = end < 0 ? s : s.slice(0, end);
  if (c.delim === 'SpaceOrTagEnd') {
    // HTML parsers disagree on these in values without quotes.
    const bad = indexOfAny(value, '"\'<=`');
    if (bad >= 0) {
      const description = `${goQuoted(value.charAt(bad))} in unquoted attr: ${goQuoted(value)}`;
      return [errorContext({ code: 'ErrBadHTML', description }), s.length];
    }
  }
  if (end < 0) return [contextInValue(c, s), s.length];
  // The type of a script decides whether its body is JavaScript.
  const isOtherScript =
    c.state === 'Attr' && c.element === 'Script' && c.attr === 'ScriptType' && !isJsMimeType(value);
  const element = isOtherScript ? 'None' : c.element;
  return [{ ...START, state: 'Tag', element }, c.delim === 'SpaceOrTagEnd' ? end : end + 1];
}

/** Decodes entities first, so that the URL, JavaScript and CSS rules need not handle them. */
function contextInValue(before: Context, s: string): Context {
  let c = before;
  for (let rest = unescapeHtml(s); rest !== '';) {
    const [next, read] = transition(c.state, c, rest);
    c = next;
    rest = rest.slice(read);
  }
  return c;
}

function stepBlockComment(c: Context, s: string): Step {
  const i = s.indexOf('*/');
  if (i < 0) return [c, s.length];
  return [{ ...c, state: c.state === 'JSBlockCmt' ? 'JS' : 'CSS' }, i + 2];
}

/** The end of the line is not part of a line comment. */
function stepLineComment(c: Context, s: string): Step {
  const isCss = c.state === 'CSSLineCmt';
  const i = indexOfAny(s, isCss ? '\n\f\r' : '\n\r\u2028\u2029');
  return i < 0 ? [c, s.length] : [{ ...c, state: isCss ? 'CSS' : 'JS' }, i];
}
