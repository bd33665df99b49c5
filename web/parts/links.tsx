import { isMsp } from '../service/session.ts';
import type { Approval } from '../service/umpire.ts';
import { CHANGE_KINDS } from '../words/terms.ts';

type Maybe = string | null;

export interface OfCustomer {
  readonly customerId: Maybe;
  readonly customerName: Maybe;
}

/** Every customer has a "pve", so the customer comes first. Somebody who sees only one customer needs no reminder. */
export const withCustomer = ({ customerName }: { customerName?: Maybe }, name: Maybe | undefined): string =>
  [isMsp() && customerName, name].filter(Boolean).join(' / ');

const Link = ({ to, id, name }: { to: string; id: Maybe; name: Maybe }) =>
  id && name ? <a href={`/${to}/${id}`}>{name}</a> : null;

export const CustomerLink = ({ of }: { of: OfCustomer }) => (
  <Link to="customers" id={of.customerId} name={of.customerName} />
);

export const ClusterLink = ({ of }: { of: { clusterId: Maybe; clusterName: Maybe; customerName?: Maybe } }) => (
  <Link to="clusters" id={of.clusterId} name={of.clusterName && withCustomer(of, of.clusterName)} />
);

export const ArbiterLink = ({ of }: { of: { arbiterId: Maybe; arbiterName: Maybe; customerName?: Maybe } }) =>
  isMsp() ? <Link to="arbiters" id={of.arbiterId} name={of.arbiterName && withCustomer(of, of.arbiterName)} /> : null;

export const ApprovalLink = ({ of }: { of: Approval }) => (
  <Link to="approvals" id={of.id} name={`${withCustomer(of, of.subject)}: ${CHANGE_KINDS[of.kind]}`} />
);

type Subject = Record<`${'customer' | 'cluster' | 'arbiter'}${'Id' | 'Name'}`, Maybe>;

/** The most specific thing that a record is about and that still exists. */
export const SubjectLink = ({ of }: { of: Subject }) => {
  if (of.clusterName) return <ClusterLink of={of} />;
  return !of.clusterId && of.arbiterName ? <ArbiterLink of={of} /> : <CustomerLink of={of} />;
};
