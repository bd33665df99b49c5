import { iso, type Instant } from '../../kernel/time.ts';
import type { ReportFormat, ReportKind } from './report-kind.ts';

const NAME_CHARACTERS = 40;

/** Plain letters, digits and hyphens work in every file system and HTTP header. */
const plain = (name: string): string =>
  name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/[^A-Za-z0-9]+/g, '-')
    .slice(0, NAME_CHARACTERS)
    .replace(/^-+|-+$/g, '')
    .toLowerCase();

interface NameParts {
  readonly kind: ReportKind;
  readonly format: ReportFormat;
  /** null: all customers. */
  readonly customer: string | null;
  readonly period: { readonly from: Instant; readonly to: Instant };
}

/** @example 'umpire-availability-acme-2026-11-01-2026-12-01.pdf' */
export const reportFileName = ({ kind, format, customer, period }: NameParts): string => {
  const day = (at: Instant): string => iso(at).slice(0, 10);
  const parts = ['umpire', kind, plain(customer ?? ''), day(period.from), day(period.to)];
  return `${parts.filter((part) => part !== '').join('-')}.${format}`;
};
