import type { ArbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
import { STOCK_INSTANCE } from '../../../corosync/qnetd/instance-place.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { hostFindings } from '../../rules/gates/host-gates.ts';
import type { ArbiterFound } from '../../rules/gates/situation.ts';

/** Whether this service installed the database, and the daemon requires TLS. */
export const servesOurs = ({ database, status }: ArbiterFacts): boolean =>
  database.startsWith('link nssdb.umpire-') && status.kind === 'known' && status.value.tls === 'required';

/** Why a host is not fit to be an arbiter. */
export const arbiterHostFindings = (facts: ArbiterFacts, name: string): Finding[] => {
  const findings = hostFindings(facts, name);
  if (facts.units.get('corosync.service')?.active === 'active') {
    findings.push(error('arbiter_is_a_node', name));
  }
  return findings;
};

export const clientsOf = ({ status }: ArbiterFacts): number =>
  status.kind === 'known' ? status.value.connectedClients : 0;

/** Whether clusters may depend on this qnetd, even if none is connected now. A standby's copy runs for a test, but never starts at boot. */
export const mayServeClusters = (facts: ArbiterFacts, unit: string): boolean =>
  servesOurs(facts) && (clientsOf(facts) > 0 || facts.units.get(unit)?.enabled === 'enabled');

export const unknownCertificate = (name: string): Finding => {
  const message = `qnetd on "${name}" has clients, and a certificate that the records do not expect there. Preparing it would restart it. Run "umpire api POST restore", which makes the records follow the hosts.`;
  return error('arbiter_in_use', name, message);
};

const waysAround = ({ place, port }: ArbiterFound): string =>
  place.key === STOCK_INSTANCE.key
    ? 'Give each customer a qnetd of its own (--customer), and adopt their clusters with "umpire reconcile" and --option to=own.'
    : `Port ${port} is taken by a qnetd of another installation, such as one whose key file was lost. Delete the entries of this customer’s clusters, restart the service with a range in UMPIRE_QNETD_PORTS that this host does not use yet, and register them again.`;

const neededByStockClusters = ({ certifiedByStockTools: clusters }: ArbiterFacts, found: ArbiterFound): Finding => {
  const message = `qnetd on this host has certified clusters with the stock tools (${clusters.toSorted().join(', ')}). None is connected now, but preparing it would lock them out when they return. ${waysAround(found)} If they no longer use it, delete their files cluster-NAME.crt in ${found.place.database} instead.`;
  return error('arbiter_in_use', found.name, message, { clusters });
};

/** Why an instance cannot be prepared now. */
export const obstaclesOf = (facts: ArbiterFacts, found: ArbiterFound): Finding[] => {
  const { name, prepared } = found;
  const findings = arbiterHostFindings(facts, name);
  const clients = clientsOf(facts);
  if (clients > 0 && !(prepared && servesOurs(facts))) {
    const message = `${clients} clients are connected to qnetd on this host, which does not use certificates of this service. Preparing it would lock them out. ${waysAround(found)}`;
    findings.push(error('arbiter_in_use', name, message, { clients }));
  } else if (facts.certifiedByStockTools.length > 0) findings.push(neededByStockClusters(facts, found));
  return findings;
};
