import { isMsp } from '../service/session.ts';

type Maybe = string | null;

const Link = ({ to, id, name }: { to: string; id: Maybe; name: Maybe }) =>
  id && name ? <a href={`/${to}/${id}`}>{name}</a> : null;

export const CustomerLink = ({ of }: { of: { customerId: Maybe; customerName: Maybe } }) => (
  <Link to="customers" id={of.customerId} name={of.customerName} />
);

export const ClusterLink = ({ of }: { of: { clusterId: Maybe; clusterName: Maybe } }) => (
  <Link to="clusters" id={of.clusterId} name={of.clusterName} />
);

export const ArbiterLink = ({ of }: { of: { arbiterId: Maybe; arbiterName: Maybe } }) =>
  isMsp() ? <Link to="arbiters" id={of.arbiterId} name={of.arbiterName} /> : null;

type Subject = Record<`${'customer' | 'cluster' | 'arbiter'}${'Id' | 'Name'}`, Maybe>;

/** The most specific thing that a record is about. */
export const SubjectLink = ({ of }: { of: Subject }) =>
  of.clusterId ? <ClusterLink of={of} /> : of.arbiterId ? <ArbiterLink of={of} /> : <CustomerLink of={of} />;
