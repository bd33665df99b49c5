import { LessThan, Raw, type FindOperator, type FindOptionsWhere } from 'typeorm';
import type { Scope } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import { mergedPage, type Filter, type Page, type PageRequest } from '../platform/database/page.ts';
import { Certificate } from './certificate.entity.ts';
import { listPage, type List } from '../platform/database/list.ts';
import type { Session } from '../platform/database/database.ts';

export interface CertificateFilter extends Filter<
  Certificate,
  'customerId' | 'clusterId' | 'arbiterId' | 'state' | 'purpose'
> {
  readonly expiresBefore?: Instant;
  readonly unreplaced?: 'true';
}

/** Earlier releases stored a discarded certificate for each nightly proof. */
const CERTIFICATES: List<Certificate> = { table: Certificate, common: ['discarded', 'client'] };

const OWN_AUTHORITIES = `SELECT a.id FROM certificate_authorities a JOIN qnetd_instances i ON i.id = a.instance_id
  WHERE i.customer_id = :qnetdsOf`;

/** Pages are in the order of ids. So that they skip the newer certificates, the index of ends finds where to begin. */
const endingBefore = (end: Instant): FindOperator<Instant> =>
  Raw(
    (notAfter) =>
      `${notAfter} < :end AND "certificates"."id" <= (SELECT MAX(id || '') FROM certificates WHERE not_after < :end)`,
    { end },
  ) as FindOperator<Instant>;

/** The certificate of a customer's own qnetd belongs to the provider, so its row has no customer. */
const ofOwnQnetds = (qnetdsOf: string): FindOptionsWhere<Certificate> => ({
  caId: Raw((caId) => `${caId} IN (${OWN_AUTHORITIES})`, { qnetdsOf }),
  purpose: Raw((purpose) => `${purpose} || '' = 'server'`),
});

/** Of a node that should have the vote, and has no certificate in use, nor a later one that was revoked too. */
const UNREPLACED = Raw(
  (
    nodeId,
  ) => `${nodeId} IN (SELECT n.id FROM nodes n JOIN clusters c ON c.id = n.cluster_id WHERE c.state = 'onboarded')
    AND NOT EXISTS (SELECT 1 FROM certificates o WHERE o.cluster_id = "certificates"."cluster_id" AND o.node_id = ${nodeId}
      AND (o.state = 'installed' OR (o.state = 'revoked' AND o.id > "certificates"."id")))`,
);

export const certificatesPage = async (
  session: Session,
  scope: Scope,
  { customerId, expiresBefore, unreplaced, purpose, arbiterId, ...filter }: CertificateFilter,
  request: PageRequest,
): Promise<Page<Certificate>> => {
  const isNarrowed = scope.kind !== 'all' || (customerId ?? filter.clusterId) !== undefined;
  const before = isNarrowed ? LessThan : endingBefore;
  const other = {
    ...(expiresBefore !== undefined && { notAfter: before(expiresBefore) }),
    ...(unreplaced && { nodeId: UNREPLACED }),
  };
  const own = { broad: { purpose, arbiterId }, other };
  const owned = await listPage(session, CERTIFICATES, scope, { ...filter, customerId }, request, own);
  if (customerId === undefined || scope.kind !== 'all') return owned;
  const narrow = ofOwnQnetds(customerId);
  return mergedPage(owned, await listPage(session, CERTIFICATES, scope, filter, request, { ...own, narrow }), request);
};
