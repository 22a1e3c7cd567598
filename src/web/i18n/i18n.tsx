import { createContext, useContext, useEffect, useMemo, useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { pageDefaults } from '../base/page-defaults.ts';
import { usePreferences } from '../base/preferences.ts';
import { en, type Texts } from './en.ts';

export type Language = 'en' | 'zh';

export type TextKey = Exclude<keyof typeof en, `${string}_one`>;

/** Placeholder values. Numbers are localized, and `n` selects the plural form. */
export type TextValues = Readonly<Record<string, string | number>>;

export type Translate = (key: TextKey, values?: TextValues) => string;

interface Locale {
  readonly language: Language;
  readonly t: Translate;
}

const NUMBERS = { en: new Intl.NumberFormat('en'), zh: new Intl.NumberFormat('zh') } as const;

const LocaleContext = createContext<Locale>({ language: 'en', t: translator('en', en) });

/**
 * Provides the language from the user's settings, or else the extensions file, or else the browser.
 */
export function LanguageProvider({ children }: { readonly children: ReactNode }): ReactElement {
  const wanted = useWantedLanguage();
  const [chinese, setChinese] = useState<Texts | 'missing'>();
  useEffect(() => {
    if (wanted !== 'zh') return;
    // Stays in English if the file is missing, as it is after an upgrade.
    import('./zh.ts').then(
      ({ zh }) => setChinese(zh),
      () => setChinese('missing'),
    );
  }, [wanted]);
  const locale = useMemo<Locale>(
    () =>
      wanted === 'zh' && typeof chinese === 'object'
        ? { language: 'zh', t: translator('zh', chinese) }
        : { language: 'en', t: translator('en', en) },
    [wanted, chinese],
  );
  useEffect(() => {
    document.documentElement.lang = locale.language === 'zh' ? 'zh-CN' : 'en';
  }, [locale]);
  // Avoid a flash of English while the translation loads.
  if (wanted === 'zh' && chinese === undefined) return <></>;
  return <LocaleContext value={locale}>{children}</LocaleContext>;
}

/** Returns the translate function. */
export function useT(): Translate {
  return useContext(LocaleContext).t;
}

export function useLanguage(): Language {
  return useContext(LocaleContext).language;
}

/** Returns a localized number formatter. */
export function useCount(): (count: number) => string {
  const language = useLanguage();
  return (count) => NUMBERS[language].format(count);
}

function useWantedLanguage(): Language {
  const { language } = usePreferences();
  if (language !== 'auto') return language;
  if (pageDefaults.language !== undefined) return pageDefaults.language;
  return navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en';
}

function translator(language: Language, texts: Texts): Translate {
  return (key, values = {}) => {
    const singular = `${key}_one`;
    const one = values['n'] === 1 && singular in texts;
    const text = texts[one ? (singular as keyof Texts) : key];
    return text.replace(/\{(\w+)\}/g, (whole, name: string) => {
      const value = values[name];
      if (value === undefined) return whole;
      return typeof value === 'number' ? NUMBERS[language].format(value) : value;
    });
  };
}
