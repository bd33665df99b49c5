import { subjectOf } from '../../inventory/clusters/rules/node-subject.ts';
import type { Finding } from '../../kernel/finding.ts';
import { isWithin } from '../../kernel/ip-range.ts';
import { isVerified, plainAddress } from './addresses.ts';
import type { ClusterViews } from './views.ts';
import type { VoteState } from './vote-state.ts';

const SUSPECT_CODES = ['client_from_elsewhere', 'client_unconfirmed', 'client_at_new_address'];

/** The nodes whose clients connect from an unexpected address, unless they are known to be their own. */
const suspectsIn = ({ findings }: Pick<VoteState, 'findings'>): readonly string[] =>
  findings
    .filter(({ code, severity }) => SUSPECT_CODES.includes(code) && severity !== 'info')
    .map(({ subject }) => subject);

/** The addresses of the clients that the vote has found not to be those of their nodes. */
export const foreignAddressesIn = (vote: { readonly findings: readonly Finding[] } | null): readonly string[] =>
  (vote?.findings ?? [])
    .filter(({ code, severity }) => code === 'client_from_elsewhere' && severity !== 'info')
    .flatMap(({ params }) => [params['addresses']].flat().map((address) => plainAddress(String(address))));

export const hasSuspects = (vote: Pick<VoteState, 'findings'>): boolean => suspectsIn(vote).length > 0;

/**
 * The address from which each node's device connects, by the node's own id. Clients that may be impostors are left out.
 * @param permitted addresses and ranges that a person has confirmed as belonging to nodes
 */
export const clientAddresses = (
  { inventory, arbiter }: Pick<ClusterViews, 'inventory' | 'arbiter'>,
  vote: Pick<VoteState, 'findings' | 'arbiter'>,
  permitted: readonly string[],
): ReadonlyMap<string, string> => {
  const isSeen = vote.arbiter.vote !== 'unknown' && arbiter?.reading.kind === 'known';
  const listed = isSeen ? arbiter.reading.value.find(({ name }) => name === inventory.clusterName) : undefined;
  const suspects = suspectsIn(vote);
  const found = inventory.nodes.flatMap((node) => {
    const [client, ...others] = listed?.clients.filter((one) => one.nodeId === node.nodeId) ?? [];
    if (!client || others.length > 0 || !isVerified(client)) return [];
    const from = plainAddress(client.address);
    const isSuspect = suspects.includes(subjectOf(node, inventory.nodes)) && !isWithin(from, permitted);
    return isSuspect ? [] : [[node.id, from] as const];
  });
  return new Map(found);
};
