import type { Period } from '../../kernel/time.ts';
import { nameOfPeriod } from './periods.ts';
import type { FileFormat, OrderedKind } from './report-kind.ts';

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
  readonly kind: OrderedKind;
  readonly format: FileFormat;
  /** null: all customers. */
  readonly customer: string | null;
  readonly period: Period;
}

/** @example 'umpire-availability-acme-2026-Q4.pdf' */
export const reportFileName = ({ kind, format, customer, period }: NameParts): string => {
  const parts = ['umpire', kind, plain(customer ?? ''), nameOfPeriod(period)];
  return `${parts.filter((part) => part !== '').join('-')}.${format}`;
};
