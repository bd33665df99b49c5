import { CONFORMANCE } from '../../../kernel/findings/conformance.ts';
import type { ReportLanguage } from '../report-kind.ts';
import { DE_CHECKS } from './de-checks.ts';
import { FR_CHECKS } from './fr-checks.ts';

/** Not part of `Words`, which the PDF thread loads too: it has no use for the checks themselves. */
export const CHECK_NAMES: Readonly<Record<ReportLanguage, Readonly<Record<string, string>>>> = {
  en: Object.fromEntries(Object.entries(CONFORMANCE).map(([code, { title }]) => [code, title])),
  fr: FR_CHECKS,
  de: DE_CHECKS,
};
