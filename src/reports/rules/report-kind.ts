import { LANGUAGES, type Language } from '../../kernel/language.ts';

/** A new kind needs a file in `rules/kinds/`, a source in `reports/kinds/`, and a line in each table that the compiler then reports. */
export const REPORT_KINDS = [
  'certificates',
  'rotations',
  'access',
  'availability',
  'conformance',
  'changes',
  'exposure',
  'summary',
] as const;
export type ReportKind = (typeof REPORT_KINDS)[number];

export const REPORT_FORMATS = ['json', 'csv', 'pdf'] as const;
export type ReportFormat = (typeof REPORT_FORMATS)[number];

export const REPORT_LANGUAGES = LANGUAGES;
export type ReportLanguage = Language;

export const FRAMEWORKS = ['iso27001', 'soc2', 'nis2'] as const;
export type Framework = (typeof FRAMEWORKS)[number];

export const MEDIA_TYPES: Readonly<Record<ReportFormat, string>> = {
  json: 'application/json; charset=utf-8',
  csv: 'text/csv; charset=utf-8; header=present',
  pdf: 'application/pdf',
};
