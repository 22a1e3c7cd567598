import type { FuncMap } from '../text-template/funcs.ts';
import { variadicFunc } from '../text-template/funcs.ts';
import { convertible } from '../text-template/limits.ts';
import { ANY, STRING } from '../text-template/types.ts';
import type { Value } from '../text-template/values.ts';
import { sprint } from './print.ts';
import { type Content, contentOf, printable } from './content.ts';
import { escapeCss, filterCssValue } from './escape-css.ts';
import {
  escapeAttribute,
  escapeBareAttribute,
  escapeHtml,
  escapeRcdata,
  filterName,
} from './escape-html.ts';
import { escapeJsRegexp, escapeJsString, escapeJsTemplate } from './escape-js.ts';
import { escapeUrl, filterSrcset, filterUrl, normalizeUrl } from './escape-url.ts';
import { escapeJsValue } from './js-value.ts';

/** Escapers that take their arguments as `Content`. */
const CONTENT_ESCAPERS = {
  _html_template_attrescaper: escapeAttribute,
  // Values in comments are dropped.
  _html_template_commentescaper: () => '',
  _html_template_cssescaper: escapeCss,
  _html_template_cssvaluefilter: filterCssValue,
  _html_template_htmlnamefilter: filterName,
  _html_template_htmlescaper: escapeHtml,
  _html_template_jsregexpescaper: escapeJsRegexp,
  _html_template_jsstrescaper: escapeJsString,
  _html_template_jstmpllitescaper: escapeJsTemplate,
  _html_template_nospaceescaper: escapeBareAttribute,
  _html_template_rcdataescaper: escapeRcdata,
  _html_template_srcsetescaper: filterSrcset,
  _html_template_urlescaper: escapeUrl,
  _html_template_urlfilter: filterUrl,
  _html_template_urlnormalizer: normalizeUrl,
} satisfies Record<string, (content: Content) => string>;

/** The functions that escaping appends to pipelines, with Go's names. */
export type EscaperName =
  keyof typeof CONTENT_ESCAPERS | '_html_template_jsvalescaper' | '_eval_args_';

export const ESCAPERS: FuncMap = {
  ...Object.fromEntries(
    Object.entries(CONTENT_ESCAPERS).map(([name, escape]) => [
      name,
      escaperFunc((args) => {
        const content = contentOf(args);
        // Trusted HTML, such as a rendered table, is not escaped.
        if (escape !== escapeHtml || content.type !== 'HTML') convertible(content.text);
        return escape(content);
      }),
    ]),
  ),
  _html_template_jsvalescaper: escaperFunc(escapeJsValue),
  _eval_args_: escaperFunc((args) => sprint(args.map(printable))),
};

function escaperFunc(escape: (args: readonly Value[]) => string): FuncMap[string] {
  return variadicFunc([ANY], (...args: Value[]) => escape(args), STRING);
}
