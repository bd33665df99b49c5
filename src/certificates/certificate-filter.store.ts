import { LessThan, Raw, type FindOperator, type FindOptionsWhere } from 'typeorm';
import type { Scope } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import { definedOnly, type Filter } from '../platform/database/page.ts';
import { broadFilters } from '../platform/database/index-choice.ts';
import type { Certificate } from './certificate.entity.ts';

export interface CertificateFilter extends Filter<Certificate, 'clusterId' | 'arbiterId' | 'state' | 'purpose'> {
  readonly expiresBefore?: Instant;
}

/** Pages are in the order of ids. So that they skip the newer certificates, the index of ends finds where to begin. */
const endingBefore = (end: Instant): FindOperator<Instant> =>
  Raw(
    (notAfter) =>
      `${notAfter} < :end AND "certificates"."id" <= (SELECT MAX(id || '') FROM certificates WHERE not_after < :end)`,
    { end },
  ) as FindOperator<Instant>;

/** The conditions for a page of certificates, apart from its scope. */
export const certificatesWhere = (
  scope: Scope,
  { expiresBefore, state, purpose, arbiterId, ...owner }: CertificateFilter,
): Omit<FindOptionsWhere<Certificate>, 'customerId'> => {
  const isNarrowed = scope.kind !== 'all' || Object.keys(definedOnly(owner)).length > 0;
  // Earlier releases stored a discarded certificate for each nightly proof.
  const broad = broadFilters({ state, purpose, arbiterId }, { isNarrowed, common: ['discarded', 'client'] });
  const before = isNarrowed ? LessThan : endingBefore;
  return { ...broad, ...owner, ...(expiresBefore === undefined ? {} : { notAfter: before(expiresBefore) }) };
};
