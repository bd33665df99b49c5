import { arbiterHostFindings } from '../../../rules/gates/arbiter-gates.ts';
import type { ArbiterFound } from '../../../rules/gates/situation.ts';
import type { ArbiterFacts } from '../../../../corosync/facts/arbiter-facts.ts';
import { STOCK_INSTANCE } from '../../../../corosync/qnetd/instance-place.ts';
import { error, type Finding } from '../../../../kernel/finding.ts';

export const hasOurDatabase = ({ database }: ArbiterFacts): boolean => database.startsWith('link nssdb.umpire-');

/** Whether this service installed the database, and the daemon requires TLS. */
export const servesOurs = (facts: ArbiterFacts): boolean =>
  hasOurDatabase(facts) && facts.status.kind === 'known' && facts.status.value.tls === 'required';

export const clientsOf = ({ status }: ArbiterFacts): number =>
  status.kind === 'known' ? status.value.connectedClients : 0;

/** Whether clusters may depend on this qnetd, even if none is connected now. */
export const mayServeClusters = (facts: ArbiterFacts, unit: string): boolean =>
  servesOurs(facts) && (clientsOf(facts) > 0 || facts.units.get(unit)?.enabled === 'enabled');

export const unknownCertificate = (name: string): Finding =>
  error('arbiter_in_use', name, { reason: 'unknown-certificate' });

/** The key of a customer's instance is its own port, whichever its nodes dial. */
const wanted = ({ place: { key }, port }: ArbiterFound) =>
  key === STOCK_INSTANCE.key ? { isShared: true, port } : { isShared: false, port: Number(key) };

const neededByStockClusters = ({ certifiedByStockTools: clusters }: ArbiterFacts, found: ArbiterFound): Finding =>
  error('arbiter_in_use', found.name, {
    reason: 'stock-clusters',
    clusters,
    database: found.place.database,
    ...wanted(found),
  });

/** Why an instance cannot be prepared now. */
export const obstaclesOf = (facts: ArbiterFacts, found: ArbiterFound): Finding[] => {
  const { name, prepared } = found;
  const findings = arbiterHostFindings(facts, name);
  const clients = clientsOf(facts);
  if (clients > 0 && !(prepared && servesOurs(facts))) {
    findings.push(error('arbiter_in_use', name, { reason: 'connected', clients, ...wanted(found) }));
  } else if (facts.certifiedByStockTools.length > 0) findings.push(neededByStockClusters(facts, found));
  return findings;
};
