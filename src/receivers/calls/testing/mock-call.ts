import twilio from 'twilio';

/** Twilio's limit for the `Twiml` parameter. */
const MAX_LENGTH = 4000;
const ELEMENTS = /<Gather([^>]*)>|<\/Gather>|<Say([^>]*)>([^<]*)<\/Say>/g;

/** Posts a form to an absolute URL. */
export type PostForm = (
  url: string,
  form: string,
) => Promise<{ readonly status: number; readonly contentType: string; readonly body: string }>;

/** A call in progress that follows TwiML. It throws on a document that differs from the official builder's output. */
export class MockCall {
  /** The first text of the current document. */
  heard = '';
  /** Undefined if the call does not wait for a key. */
  action: string | undefined;

  constructor(twiml: string) {
    this.#load(twiml);
  }

  /** Resolves to the spoken reply. */
  async press(key: string, post: PostForm): Promise<string> {
    if (this.action === undefined) throw new Error('the call does not wait for a key');
    const form = new URLSearchParams({ CallSid: 'CA0', CallStatus: 'in-progress', Digits: key });
    const { status, contentType, body } = await post(this.action, form.toString());
    if (status !== 200 || !contentType.startsWith('text/xml'))
      throw new Error(`application error: status ${status}, ${contentType}`);
    this.#load(body);
    return this.heard;
  }

  #load(twiml: string): void {
    if (twiml.length > MAX_LENGTH) throw new Error(`TwiML has ${twiml.length} characters`);
    const response = new twilio.twiml.VoiceResponse();
    const texts: string[] = [];
    let parent: Pick<typeof response, 'say'> = response;
    this.action = undefined;
    for (const [, gather, say, text = ''] of twiml.matchAll(ELEMENTS)) {
      if (gather !== undefined) {
        this.action = new URL(unescape(/action="([^"]*)"/.exec(gather)?.[1] ?? '')).href;
        parent = response.gather({ numDigits: 1, finishOnKey: '', action: this.action });
      } else if (say !== undefined) {
        texts.push(unescape(text));
        // Literals, so that the compiler checks them against the library's voices and languages.
        const voice = { voice: 'Polly.Zhiyu', language: 'cmn-CN' } as const;
        const attributes = {
          ...(text.endsWith('。') && voice),
          ...(say.includes('loop') && { loop: 3 }),
        };
        parent.say(attributes, unescape(text));
      } else parent = response;
    }
    if (response.toString() !== twiml)
      throw new Error(`expected ${response.toString()}, got ${twiml}`);
    this.heard = texts[0] ?? '';
  }
}

function unescape(text: string): string {
  return text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
}
