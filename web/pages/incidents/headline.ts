import { sentencesOf } from '../../parts/diagnosis.tsx';
import { withCustomer, type OfCustomer } from '../../parts/links.tsx';
import type { Incident } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

/** Whose incident it is: one customer, perhaps with its only affected cluster, or a number of customers. */
export const placeOf = (incident: Incident): { customer?: OfCustomer; name?: string } => {
  const { customers, clusters, first } = incident.affected;
  if (customers > 1) return { name: t('{n} customers', { n: customers }) };
  return { customer: first[0] ?? incident, name: clusters === 1 ? first[0]?.clusterName : undefined };
};

export const headlineOf = (incident: Incident, what = sentencesOf(incident.diagnosis).what): string => {
  const { customer = {}, name } = placeOf(incident);
  return [withCustomer(customer, name), what].filter(Boolean).join(': ');
};
