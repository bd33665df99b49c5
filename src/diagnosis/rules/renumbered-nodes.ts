import { jobRequest, umpireCommand } from '../../kernel/action.ts';
import { KEYS } from './cause.ts';
import { findingsOf, nodesIn, ofNodes, pathOf, type CauseRule } from './cluster-facts.ts';
import { unauthorisedClientsIn } from './strangers.ts';

/** It has the key of unknown clients, so that their alert does not open a second incident. One that is certain comes first. */
export const renumberedNodes: CauseRule = (facts) => {
  const found = findingsOf(facts, 'client_at_new_address');
  if (unauthorisedClientsIn(facts.vote.findings).some((finding) => !found.includes(finding))) return [];
  const addresses = found.map(({ params }) => String(params['address']));
  const action = umpireCommand(
    ['reconcile', pathOf(facts), '--address', addresses.join(',')],
    jobRequest('reconcile', { clusterId: facts.id, options: { addresses } }),
  );
  const rest = { key: KEYS.clients(facts.id), detail: addresses.join(', '), action };
  return ofNodes(facts, 'renumbered', nodesIn(facts, found), rest);
};
