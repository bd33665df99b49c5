import type { ArbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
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
    const message =
      'corosync runs on this host, so it is a node of some cluster. An arbiter must be independent of the clusters. Use a host of its own.';
    findings.push(error('arbiter_is_a_node', name, message));
  }
  return findings;
};

/** Why an instance cannot be prepared now. */
export const obstaclesOf = (facts: ArbiterFacts, { name, prepared }: ArbiterFound): Finding[] => {
  const findings = arbiterHostFindings(facts, name);
  const clients = facts.status.kind === 'known' ? facts.status.value.connectedClients : 0;
  if (clients > 0 && !(prepared && servesOurs(facts))) {
    const message = `${clients} clients are connected to qnetd on this host, which does not use certificates of this service. Preparing it would lock them out. Give each customer a qnetd of its own (options: {"customerId": …}), and adopt their clusters with reconcile jobs (options: {"to": "own"}).`;
    findings.push(error('arbiter_in_use', name, message, { clients }));
  }
  return findings;
};
