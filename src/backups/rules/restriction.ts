import { hasGate, type AccessFacts } from '../../corosync/facts/access.ts';
import { outdatedParts, type Restriction } from '../../inventory/permits/rules/restriction.ts';

interface Owner {
  readonly installation: string;
  readonly customerId: string;
}

/** A node is believed only about its own customer, because people sign windows for that label. */
const restrictionOn = ({ gate, identity, signers, lines }: AccessFacts, owner: Owner): Restriction | null => {
  const isOurs = identity?.installation === owner.installation && identity.customer.startsWith(`${owner.customerId} `);
  return gate && isOurs && lines?.some(hasGate) ? { customer: identity.customer, gate, signers } : null;
};

/**
 * What the record of a cluster should say. One restricted node is enough, but it takes all nodes to show that a restriction was lifted.
 * @param nodes null for one that could not be read
 * @returns undefined if the nodes do not tell
 */
export const restrictionAmong = (
  nodes: readonly (AccessFacts | null)[],
  owner: Owner,
): Restriction | null | undefined => {
  const found = nodes.map((facts) => facts && restrictionOn(facts, owner)).find((one) => one !== null);
  if (found) return found;
  return nodes.every((facts) => facts?.lines && !facts.lines.some(hasGate)) ? null : undefined;
};

/**
 * The signers that a node has dropped since the backup. It gets all signers at once, so any that its newer list lacks were removed.
 * @param recorded the restriction as the backup has it
 */
export const droppedAmong = <Signer extends { readonly fingerprint: string }>(
  signers: readonly Signer[],
  nodes: readonly (AccessFacts | null)[],
  recorded: Restriction | null,
  owner: Owner,
): Signer[] => {
  const changed = nodes
    .flatMap((facts) => (facts && restrictionOn(facts, owner)) ?? [])
    .filter((found) => !recorded || outdatedParts(found, recorded).includes('signers'));
  return signers.filter(({ fingerprint }) => changed.some((found) => !found.signers.includes(fingerprint)));
};
