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

/** What can be requested: a report, or `audit`, the archive with all of them. Only that has the format `zip`. */
export const ORDERED_KINDS = [...REPORT_KINDS, 'audit'] as const;
export type OrderedKind = (typeof ORDERED_KINDS)[number];

export const FILE_FORMATS = [...REPORT_FORMATS, 'zip'] as const;
export type FileFormat = (typeof FILE_FORMATS)[number];

export const REPORT_LANGUAGES = LANGUAGES;
export type ReportLanguage = Language;

export const FRAMEWORKS = ['iso27001', 'soc2', 'nis2'] as const;
export type Framework = (typeof FRAMEWORKS)[number];

export const MEDIA_TYPES: Readonly<Record<FileFormat, string>> = {
  json: 'application/json; charset=utf-8',
  csv: 'text/csv; charset=utf-8; header=present',
  pdf: 'application/pdf',
  zip: 'application/zip',
};
