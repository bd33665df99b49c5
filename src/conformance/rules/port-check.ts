import type { Action } from '../../kernel/action.ts';
import { failed, met, unknown, byRunning, metIf, type CheckEvidence, type CheckVerdict, type Fix } from './check.ts';
import { everyAddress, contains, listed, union, without, type AddressRanges } from '../../kernel/address-ranges.ts';
import { addressText, ipAddress, type IpAddress } from '../../kernel/ip-address.ts';
import { ipRange } from '../../kernel/ip-range.ts';
import { admittedBy } from './nft-admitted.ts';
import { isRow, placeIn, type Ruleset } from './nft-ruleset.ts';
import { describeTranslation } from '../../kernel/findings/closed-ports.ts';
import { findTranslation, type ConnectingNode, type PortFirewall } from '../../votes/rules/firewall/port-firewall.ts';
import type { Redirect } from '../../inventory/arbiters/rules/vote-address.ts';
import { conditionHolds, type Question } from './nft-condition.ts';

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

const FAMILIES = [4, 6] as const;

interface Known {
  readonly text: string;
  readonly address: IpAddress;
}

const known = (texts: readonly string[]): readonly Known[] =>
  [...new Set(texts)].flatMap((text) => {
    const address = ipAddress(text);
    return address ? [{ text, address }] : [];
  });

const ofFamily = (texts: readonly string[], family: 4 | 6): AddressRanges =>
  union(texts.map(ipRange).flatMap((range) => (range?.family === family ? [[range.first, range.last] as const] : [])));

/** Rules that were not understood can only block more addresses. Addresses that the other rules block are therefore certainly blocked. */
export const portVerdict = (guarded: GuardedPort): CheckVerdict => {
  const { port, ruleset, nodes, others, oldTables } = guarded;
  const expected = nodes.toSorted();
  const names = nodes.filter((node) => ipAddress(node) === null);
  const why = 'some nodes are registered by host name, so their addresses are unknown';
  if (names.length > 0) return unknown({ port, expected, why, names });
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

/** A redirect as it is recorded. */
export interface RedirectSeen extends Redirect {
  /** The qnetd's own port. */
  readonly to: number;
  /** The job that loads it again. */
  readonly repair: Action;
}

/** The addresses whose connections the table of redirect.sh leads to the qnetd on this port. */
const redirected = (ruleset: Ruleset, question: Question, to: number): AddressRanges => {
  const place = { ruleset, family: 'inet', table: `umpire_redirect_${to}` };
  const rules = ruleset.rules.get(placeIn(place.family, place.table, 'prerouting')) ?? [];
  const sources = rules
    .filter((rule) => rule.some(({ kind, value }) => kind === 'redirect' && isRow(value) && value['port'] === to))
    .map((rule) => rule.filter(({ kind }) => kind === 'match').map((one) => conditionHolds(one, { question, place })))
    .filter((conditions) => !conditions.includes('never'))
    .flat()
    .flatMap((holds) => (typeof holds === 'object' && !holds.negated ? holds.ranges : []));
  return union(sources);
};

export const redirectVerdict = ({ port, sources, to, repair }: RedirectSeen, ruleset: Ruleset | null): CheckVerdict => {
  if (ruleset === null) return unknown({ port, why: 'the nft rules could not be read' });
  const pairs = FAMILIES.map((family) => ({
    recorded: ofFamily(sources, family),
    loaded: redirected(ruleset, { family, port }, to),
  }));
  const lacksSources = pairs.some(({ recorded, loaded }) => without(recorded, loaded).length > 0);
  const hasOtherSources = pairs.some(({ recorded, loaded }) => without(loaded, recorded).length > 0);
  const problem = lacksSources
    ? `The nodes dial port ${port}, but the arbiter does not redirect it to their qnetd for all of their addresses.`
    : `The arbiter redirects port ${port} for addresses that were not declared.`;
  const evidence = { port, sources, lacksSources, hasOtherSources };
  return metIf(!lacksSources && !hasOtherSources, byRunning(repair, problem), evidence);
};
