import { SEVERITIES } from '../../../contract/severity.ts';
import { messageOf } from '../../../base/errors.ts';
import type { Report } from '../../../base/schema/schema.ts';
import type { Secret } from '../../../base/secret.ts';
import { textFunctions } from '../../../templates/functions/functions.ts';
import { hasActions } from '../../texts/template-texts.ts';
import type { RequestData } from './request-data.ts';
import { RequestRenderer, type RequestTemplates } from './request-renderer.ts';

const INJECTED_TAG = '<injected/>';
const CLOSING_TAG = /<\/[\w:]+>/;
const KEY = '0'.repeat(32);

const URL_FIELDS =
  'url can use .Key, .Thread, .Status and .Severity; put text in query, form or json';
const REQUEST_FIELDS =
  'request templates can use .Text, .Title, .Summary, .AckURL, .Key, .Thread, .Status and .Severity, and for calls .TwiML, .Speech, .AnswerURL and .StatusURL; use labels in message';
const UNESCAPED_TEXT =
  'unescaped alert text in XML or HTML could add elements; pipe it through html, as in {{ .Text | html }}';

/** Every status and severity, with empty texts and with texts that contain markup. */
const SAMPLES: readonly RequestData[] = (['firing', 'resolved'] as const).flatMap((Status) =>
  SEVERITIES.flatMap((Severity) =>
    ['', INJECTED_TAG].map((text) => ({
      Status,
      Severity,
      Key: KEY,
      Thread: KEY,
      Text: text,
      Title: text,
      Summary: text,
      AckURL: text && 'https://tocsin.example/ack/0',
      Speech: text,
      AnswerURL: text && 'https://tocsin.example/ack/0',
      StatusURL: text && 'https://tocsin.example/ack/0?call=000',
      TwiML: '<Response/>',
    })),
  ),
);

type Path = readonly (string | number)[];
type GivenRequest = Partial<RequestTemplates> & { readonly url?: Secret | undefined };

/**
 * Renders request templates with sample data. They have no plain-text fallback, so a failure is an error. Remembers its
 * results, because a contact method repeats its templates for each person.
 */
export class RequestChecker {
  readonly #functions = textFunctions();
  readonly #problemsByTemplate = new Map<string, string | undefined>();

  check({ url, query, form, json }: GivenRequest, report: Report): void {
    const urlProblem = url && this.#checkUrl(url.reveal());
    if (urlProblem !== undefined) report(urlProblem, { path: ['url'] });
    for (const [path, template] of stringsIn({ query, form, json }, [])) {
      if (!hasActions(template)) continue;
      if (!this.#problemsByTemplate.has(template))
        this.#problemsByTemplate.set(template, this.#checkValue(template));
      const problem = this.#problemsByTemplate.get(template);
      if (problem !== undefined) report(problem, { path });
    }
  }

  #checkUrl(url: string): string | undefined {
    const renderer = new RequestRenderer(this.#functions);
    try {
      for (const data of hasActions(url) ? SAMPLES : SAMPLES.slice(0, 1)) renderer.url(url, data);
      return undefined;
    } catch (error) {
      return describe(error, URL_FIELDS);
    }
  }

  #checkValue(template: string): string | undefined {
    const renderer = new RequestRenderer(this.#functions);
    try {
      const values = SAMPLES.map((data) => renderer.value(template, data));
      const isInjected = values.some((value) => value.includes(INJECTED_TAG));
      return isInjected && CLOSING_TAG.test(template) ? UNESCAPED_TEXT : undefined;
    } catch (error) {
      return describe(error, REQUEST_FIELDS);
    }
  }
}

function describe(error: unknown, fieldsHint: string): string {
  const message = messageOf(error);
  return message.includes("can't evaluate field") ? `${message}; ${fieldsHint}` : message;
}

export function usesField(
  { query, form, json }: Partial<RequestTemplates>,
  fields: readonly (keyof RequestData)[],
): boolean {
  const isUsedIn = (value: unknown): boolean => {
    if (typeof value === 'string')
      return hasActions(value) && fields.some((name) => value.includes(`.${name}`));
    return typeof value === 'object' && value !== null && Object.values(value).some(isUsedIn);
  };
  return [query, form, json].some(isUsedIn);
}

function stringsIn(value: unknown, path: Path): readonly (readonly [Path, string])[] {
  if (typeof value === 'string') return [[path, value]];
  if (typeof value !== 'object' || value === null) return [];
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return entries.flatMap(([key, item]) => stringsIn(item, [...path, key]));
}
