import { hostFindings } from './host-gates.ts';
import type { ArbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
import { error, type Finding } from '../../../kernel/finding.ts';

export const notPrepared = (name: string): Finding => error('arbiter_not_prepared', name, { reason: 'no-qnetd' });

/** Why a host is not fit to be an arbiter. */
export const arbiterHostFindings = (facts: ArbiterFacts, name: string): Finding[] => {
  if (facts.lacking.length > 0) return [error('arbiter_system_unsupported', name, { lacking: facts.lacking })];
  const findings = hostFindings(facts, name);
  if (facts.units.get('corosync.service')?.active === 'active') {
    findings.push(error('arbiter_is_a_node', name));
  }
  return findings;
};
