import { CONFORMANCE } from '../../../kernel/findings/conformance.ts';
import type { Language } from '../../../kernel/language.ts';
import { DE_CHECKS } from './de-checks.ts';
import { FR_CHECKS } from './fr-checks.ts';

/** The titles of the conformance checks, for incidents and reports. */
export const CHECK_NAMES: Readonly<Record<Language, Readonly<Record<string, string>>>> = {
  en: Object.fromEntries(Object.entries(CONFORMANCE).map(([code, { title }]) => [code, title])),
  fr: FR_CHECKS,
  de: DE_CHECKS,
};
