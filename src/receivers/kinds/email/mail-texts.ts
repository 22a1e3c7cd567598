import { asRendered, type Correct } from '../../http/corrector.ts';
import { type Fits, isBlank, type Texts, unlessItFails } from '../../templating.ts';
import { hasActions } from '../../texts/template-texts.ts';
import { quotedPrintable } from './quoted-printable.ts';
import type { EmailConfig } from './schema.ts';

export interface MailTexts {
  readonly from: string;
  readonly to: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly text: string;
  readonly html: string;
}

interface MailOptions {
  readonly maxBytes?: number;
  readonly correct?: Correct;
}

const ADDRESS_HEADERS = new Set(['To', 'From', 'Cc', 'Bcc', 'Reply-To', 'Sender']);
const PRIORITY_HEADERS = new Set(['Importance', 'Priority', 'X-Priority']);

/** The essential message omits the templates of other headers. */
const ESSENTIAL_HEADERS = new Set(['From', 'To', 'Subject', ...PRIORITY_HEADERS]);

/** The fraction of the size limit reserved for headers. */
const HEADERS_SHARE = 0.1;

/**
 * Renders the templates in `config` for an email of at most `maxBytes`.
 * @throws CodedError
 */
export function mailTexts(
  config: EmailConfig,
  texts: Texts,
  { maxBytes = Infinity, correct = asRendered }: MailOptions = {},
): MailTexts {
  const parts = [config.text, config.html].filter((template) => template !== '').length;
  const fits = fitsInto((maxBytes * (1 - HEADERS_SHARE)) / parts);
  const header = (name: string, template: string): string => {
    if (ADDRESS_HEADERS.has(name)) return texts.required(template);
    if (name === 'Subject') return texts.title(template);
    return PRIORITY_HEADERS.has(name) ? texts.attribute(template) : texts.detail(template);
  };
  return {
    from: texts.required(config.from),
    to: recipients(config.to, texts),
    headers: Object.fromEntries(
      Object.entries(config.headers).flatMap(([name, value]) => {
        const isOptional = hasActions(value) && !ESSENTIAL_HEADERS.has(name);
        if (isOptional && texts.isEssential === true) return [];
        const made = unlessItFails(texts, () => header(name, value));
        if (made === undefined) return [];
        // Amazon SES rejects an empty address.
        return correct(`headers.${name}`, true, !isBlank(made)) ? [[name, made]] : [];
      }),
    ),
    text: config.text === '' ? '' : texts.message(config.text, fits),
    html: config.html === '' ? '' : texts.htmlMessage(config.html, fits),
  };
}

/** Undefined if there is no size limit. */
function fitsInto(bytes: number): Fits | undefined {
  if (bytes === Infinity) return undefined;
  return (text) => quotedPrintable(text).length <= bytes;
}

/** Matches commas between addresses, but not inside template actions. */
const COMMAS = /,(?![^{]*\}\})/;

/**
 * In the fallback, skips addresses whose templates fail, so that the rest are notified.
 * @throws CodedError if none is left
 */
function recipients(template: string, texts: Texts): string {
  const all = unlessItFails(texts, () => texts.required(template));
  if (all !== undefined) return all;
  const each = template.split(COMMAS);
  const made = each.map((one) => unlessItFails(texts, () => texts.required(one)));
  const known = made.filter((one) => one !== undefined && one.trim() !== '');
  return known.length === 0 ? texts.required(template) : known.join(',');
}
