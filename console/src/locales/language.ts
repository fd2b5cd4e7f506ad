import i18next from 'i18next';
import { initReactI18next } from 'react-i18next';
import { consoleRoot } from '../api/urls';
import type english from './en';

declare module 'i18next' {
  interface CustomTypeOptions {
    defaultNS: 'common';
    resources: typeof english;
  }
}

const TRANSLATIONS = { en: () => import('./en'), fr: () => import('./fr') };

export type Language = keyof typeof TRANSLATIONS;

function isLanguage(code: string): code is Language {
  return Object.hasOwn(TRANSLATIONS, code);
}

/** Loads the language of the URL. A URL without a known language gets the browser's. */
export async function selectLanguage(): Promise<Language> {
  const path = location.pathname.slice(consoleRoot.pathname.length);
  const [first = '', ...rest] = path.split('/');
  const wanted = [first, ...navigator.languages.map((tag) => tag.slice(0, 2))];
  const language = wanted.find(isLanguage) ?? 'en';
  if (language !== first) {
    const page = first.length === 2 ? rest.join('/') : path;
    history.replaceState(null, '', `${consoleRoot.pathname}${language}/${page}${location.search}`);
  }
  document.documentElement.lang = language;
  await i18next.use(initReactI18next).init({
    lng: language,
    defaultNS: 'common',
    resources: { [language]: (await TRANSLATIONS[language]()).default },
    // The brackets make a missing key stand out, also for the stories.
    parseMissingKeyHandler: (key, fallback) => fallback ?? `⟦${key}⟧`,
    // React escapes all text.
    interpolation: { escapeValue: false },
  });
  return language;
}
