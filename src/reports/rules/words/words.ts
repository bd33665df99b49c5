import type { ReportLanguage } from '../report-kind.ts';
import type { Words } from './catalogue.ts';
import { DE } from './de.ts';
import { EN } from './en.ts';
import { FOR_PEOPLE, type Changes } from './for-people.ts';
import { FR } from './fr.ts';

export type { Words };

const FOR_PROGRAMS: Readonly<Record<ReportLanguage, Words>> = { en: EN, fr: FR, de: DE };

const withChanges = <T>(words: T, changes: Changes<T>): T => {
  const changed = Object.entries(changes).map(([key, change]: [string, unknown]) => [
    key,
    typeof change === 'string' ? change : withChanges(words[key as keyof T], change as Changes<T[keyof T]>),
  ]);
  return { ...words, ...Object.fromEntries(changed) } as T;
};

const WORDS = withChanges(FOR_PROGRAMS, FOR_PEOPLE);

export const wordsIn = (language: ReportLanguage): Words => WORDS[language];

/** For CSV and JSON. Its labels never change; see `FOR_PEOPLE`. */
export const wordsForPrograms = (language: ReportLanguage): Words => FOR_PROGRAMS[language];
