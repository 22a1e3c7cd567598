// Reference: https://www.twilio.com/docs/voice/twiml/gather
import { escapeHtml } from '../texts/escape-html.ts';
import { PHRASES, type SpokenLanguage } from './phrases.ts';

/** XML cannot represent these, even escaped, so one in a label would invalidate the instructions of a call. */
export const INVALID_IN_XML = /(?![\t\n\r])[\p{Cc}\ufffe\uffff]/gu;

/** English uses the account's default voice, which may be unable to speak Chinese. */
const VOICES: Readonly<Record<SpokenLanguage, string>> = {
  en: '',
  zh: ' voice="Polly.Zhiyu" language="cmn-CN"',
};

interface TwimlOptions {
  readonly language: SpokenLanguage;
  /** How often the text is spoken. */
  readonly loop?: number;
  /** The absolute URL that receives a key press. Without it, the call ends after the text. */
  readonly action?: string | undefined;
}

export function twimlOf(text: string, { language, loop, action }: TwimlOptions): string {
  const say = (words: string, attributes = ''): string =>
    `<Say${VOICES[language]}${attributes}>${escapeHtml(words.replace(INVALID_IN_XML, ' '))}</Say>`;
  const speech = say(text, loop === undefined ? '' : ` loop="${loop}"`);
  // By default, `#` would end the call without a request to `action`.
  const verbs =
    action === undefined
      ? speech
      : `<Gather numDigits="1" finishOnKey="" action="${escapeHtml(action).replaceAll('"', '&quot;')}">${speech}</Gather>${say(PHRASES[language].noKey)}`;
  return `<?xml version="1.0" encoding="UTF-8"?><Response>${verbs}</Response>`;
}
