// The wording of Tocsin's own messages: the default email, compact messages, digests and announcements.
// Alertmanager's default templates are not translated.
import { EN, type Translation } from './en.ts';
import { ZH } from './zh.ts';

export const LANGUAGES = ['en', 'zh'] as const;
export type Language = (typeof LANGUAGES)[number];

const TRANSLATIONS: Readonly<Record<Language, Translation>> = { en: EN, zh: ZH };

/** A notification, or the input of a template. */
export interface Localized {
  /** Defaults to English. */
  readonly language?: Language | undefined;
}

export function translationOf({ language = 'en' }: Localized): Translation {
  return TRANSLATIONS[language];
}
