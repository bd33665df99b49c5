import { signal } from '@preact/signals';
import { language } from '../translate.ts';

const DICTIONARIES = { de: () => import('./german.ts'), fr: () => import('./french.ts') };

/** By English text, or by code for remedies and for what the reports name too. */
const dictionary = signal(new Map<string, string>());
let isAsked = false;

/** It is large, so it is loaded with the first text that needs it. Until then, and if that fails, texts stay in English. */
const translations = (): ReadonlyMap<string, string> => {
  if (!isAsked && language !== 'en')
    DICTIONARIES[language]().then(
      ({ words }) => (dictionary.value = new Map(Object.entries(words))),
      () => undefined,
    );
  isAsked = true;
  return dictionary.value;
};

/** Translates one of the service's fixed texts, such as the title of a step. Any other text is returned as it is. */
export const say = (english: string, code = english): string =>
  translations().get(code) ?? translations().get(english) ?? english;
