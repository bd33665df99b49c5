import type { Action } from '../../kernel/action.ts';
import { failed, met, unknown, type CheckEvidence, type CheckVerdict } from './check.ts';
import { everyAddress, contains, listed, union, without, type AddressRanges } from '../../kernel/address-ranges.ts';
import { addressText, ipAddress, type IpAddress } from '../../kernel/ip-address.ts';
import { ipRange } from '../../kernel/ip-range.ts';
import { byRunning, type Fix } from './fixes.ts';
import { admittedBy } from './nft-admitted.ts';
import type { Ruleset } from './nft-ruleset.ts';
import { describeTranslation } from '../../kernel/findings/closed-ports.ts';
import { findTranslation, type ConnectingNode, type PortFirewall } from '../../votes/rules/firewall/port-firewall.ts';

/** The input of the check of an arbiter's port. */
export interface GuardedPort {
  readonly arbiter: string;
  readonly port: number;
  /** The addresses of the nodes that must reach it. */
  readonly nodes: readonly string[];
  /** Others that may reach it: nodes that are not yet onboarded, further addresses of nodes, addresses and ranges that users have added, and this service. */
  readonly others: readonly string[];
  /** The other addresses from which clients are connected. */
  readonly elsewhere: readonly string[];
  /** The job for a firewall that admits only these addresses. */
  readonly firewall: Action;
  /** null if it could not be read. */
  readonly ruleset: Ruleset | null;
  /** Whether there are old iptables rules, which nft does not show; null if unknown. */
  readonly oldTables: boolean | null;
}

export const FAMILIES = [4, 6] as const;

interface Known {
  readonly text: string;
  readonly address: IpAddress;
}

const known = (texts: readonly string[]): readonly Known[] =>
  [...new Set(texts)].flatMap((text) => {
    const address = ipAddress(text);
    return address ? [{ text, address }] : [];
  });

export const ofFamily = (texts: readonly string[], family: 4 | 6): AddressRanges =>
  union(texts.map(ipRange).flatMap((range) => (range?.family === family ? [[range.first, range.last] as const] : [])));

/** Rules that were not understood can only block more addresses. Addresses that the other rules block are therefore certainly blocked. */
export const portVerdict = (guarded: GuardedPort): CheckVerdict => {
  const { port, ruleset, nodes, others, oldTables } = guarded;
  const expected = [...nodes].toSorted();
  const names = nodes.filter((node) => ipAddress(node) === null);
  if (names.length > 0)
    return unknown({
      port,
      expected,
      why: 'some nodes are registered by host name, so their addresses are unknown',
      names,
    });
  if (ruleset === null) return unknown({ port, expected, why: 'the nft rules could not be read' });
  const required = known(nodes);
  const allowed = [...nodes, ...others];
  const admitted = FAMILIES.map((family) => {
    const { addresses, exact } = admittedBy(ruleset, { family, port });
    return { family, addresses, exact, strangers: without(addresses, ofFamily(allowed, family)) };
  });
  const missing = required.filter(
    ({ address }) =>
      !admitted.some(({ family, addresses }) => family === address.family && contains(addresses, address.value)),
  );
  const open = admitted.filter(({ strangers }) => strangers.length > 0);
  const evidence: CheckEvidence = {
    port,
    expected,
    admits: open.map(
      ({ family, strangers }) => `${describe(family, strangers, ofFamily(allowed, family))} over IPv${family}`,
    ),
    shutOut: missing.map(({ text }) => text),
  };
  if (open.length === 0 && missing.length === 0) return met(evidence);
  if (open.length > 0 && missing.length === 0 && (oldTables !== false || open.some(({ exact }) => !exact)))
    return unknown({ ...evidence, why: 'some rules could not be understood' });
  return failed(fixFor(guarded, open.length > 0), evidence);
};

/** The most addresses that are listed. */
const MAX_LISTED = 10;

/** Describes the unexpected addresses that can reach the port. */
const describe = (family: 4 | 6, strangers: AddressRanges, allowed: AddressRanges): string => {
  if (without(everyAddress(family), union(strangers, allowed)).length === 0) return 'every address';
  const named = listed(strangers, MAX_LISTED)?.map((value) => addressText({ family, value }));
  return named?.join(', ') ?? 'many addresses';
};

const fixFor = ({ arbiter, port, elsewhere, firewall }: GuardedPort, isOpen: boolean): Fix => {
  if (elsewhere.length > 0)
    return `Clients are connected to port ${port} from ${elsewhere.slice(0, 10).join(', ')}. These are not addresses of known nodes, so a firewall would block them. Find out first which machines they are (see the check clients_known).`;
  return isOpen
    ? byRunning(firewall)
    : `The firewall on ${arbiter} blocks nodes from port ${port}. Run "nft list ruleset" there to find the rule. If it is one of Umpire's own, update it with "${firewall.command}".`;
};

/** The firewall of a qnetd's port, if it has one, and the nodes of its onboarded clusters. */
export interface FirewallSeen extends PortFirewall {
  readonly nodes: readonly ConnectingNode[];
}

export const fixedAddressesVerdict = (firewall: FirewallSeen): CheckVerdict => {
  const translation = findTranslation(firewall, firewall.nodes);
  const { port, admit } = firewall;
  return translation
    ? failed(describeTranslation(translation), { port, admit, translated: translation.addresses })
    : met({ port, admit });
};
