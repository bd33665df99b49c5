import type { ReportLanguage } from '../report-kind.ts';
import { DE } from './de.ts';
import { EN } from './en.ts';
import { FR } from './fr.ts';

/** The keys of the English catalogue with any text, so that a missing translation does not compile. */
type Catalogue<T> = T extends string
  ? string
  : T extends (...args: never) => string
    ? T
    : { readonly [K in keyof T]: Catalogue<T[K]> };

export type Words = Catalogue<typeof EN>;

const WORDS: Readonly<Record<ReportLanguage, Words>> = { en: EN, fr: FR, de: DE };

export const wordsIn = (language: ReportLanguage): Words => WORDS[language];
