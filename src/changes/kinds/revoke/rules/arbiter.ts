import { error, type Finding } from '../../../../kernel/finding.ts';
import { hostFindings } from '../../../rules/gates/host-gates.ts';
import { seenArbiter, type ArbiterFound } from '../../../rules/gates/situation.ts';

export const arbiterFindings = (arbiter: ArbiterFound): Finding[] => {
  if ('unreachable' in arbiter.found) return [arbiter.found.unreachable];
  return [...hostFindings(arbiter.found.facts, arbiter.name), ...databaseFindings(arbiter)];
};

/** qnetd reads the revocation list only from a database that this service installed. */
export const databaseFindings = (arbiter: ArbiterFound): Finding[] => {
  const facts = seenArbiter(arbiter);
  if (!facts || facts.database.startsWith('link nssdb.umpire-')) return [];
  return [error('arbiter_not_prepared', arbiter.name, { reason: 'foreign-database' })];
};
