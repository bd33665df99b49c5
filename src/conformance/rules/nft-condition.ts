import { ipAddress, prefixRange } from '../../kernel/ip-address.ts';
import { isRow, placeIn, type Ruleset, type Statement } from './nft-ruleset.ts';

/** A new TCP connection from another host, to which the rules are applied. */
export interface Question {
  readonly family: 4 | 6;
  readonly port: number;
}

/** The table of a rule, in which its named sets are looked up. */
export interface RuleTable {
  readonly ruleset: Ruleset;
  readonly family: string;
  readonly table: string;
}

/** Source addresses: these ranges, or all except them. */
export interface Sources {
  readonly ranges: readonly (readonly [bigint, bigint])[];
  readonly negated: boolean;
}

/** For which connections a condition holds; `unclear` if it is not understood. */
export type Holds = 'always' | 'never' | 'unclear' | Sources;

const always = (holds: boolean): Holds => (holds ? 'always' : 'never');

/** The values on the right side of a condition, including those of sets; null if they are not plain values. */
const valuesOf = (right: unknown, { ruleset, family, table }: RuleTable): readonly unknown[] | null => {
  if (typeof right === 'string' && right.startsWith('@'))
    return ruleset.sets.get(placeIn(family, table, right.slice(1))) ?? null;
  if (isRow(right) && Array.isArray(right['set'])) return right['set'] as unknown[];
  return Array.isArray(right) ? (right as unknown[]) : [right];
};

/** An element of a set may also contain a timeout or a comment. */
const bare = (value: unknown): unknown => {
  const element = isRow(value) ? value['elem'] : null;
  return isRow(element) ? element['val'] : value;
};

const pairOf = (value: unknown, key: string): readonly [unknown, unknown] | null => {
  const pair = isRow(value) ? value[key] : null;
  return Array.isArray(pair) && pair.length === 2 ? [pair[0], pair[1]] : null;
};

const sourceRange = (given: unknown, family: 4 | 6): readonly [bigint, bigint] | null => {
  const value = bare(given);
  const prefix = isRow(value) ? value['prefix'] : null;
  if (isRow(prefix)) {
    const address = ipAddress(String(prefix['addr']));
    return address?.family === family ? prefixRange(address, Number(prefix['len'])) : null;
  }
  const [from, to] = pairOf(value, 'range') ?? [value, value];
  if (typeof from !== 'string' || typeof to !== 'string') return null;
  const first = ipAddress(from);
  const last = ipAddress(to);
  return first?.family === family && last?.family === family ? [first.value, last.value] : null;
};

const ofSources = (right: unknown, negated: boolean, family: 4 | 6, place: RuleTable): Holds => {
  const ranges = valuesOf(right, place)?.map((value) => sourceRange(value, family)) ?? [null];
  return ranges.every((range) => range !== null) ? { ranges, negated } : 'unclear';
};

const coversPort = (given: unknown, port: number): boolean | null => {
  const value = bare(given);
  const [from, to] = pairOf(value, 'range') ?? [value, value];
  return typeof from === 'number' && typeof to === 'number' ? from <= port && port <= to : null;
};

const ofPort = (right: unknown, negated: boolean, port: number, place: RuleTable): Holds => {
  const covers = valuesOf(right, place)?.map((value) => coversPort(value, port)) ?? [null];
  if (covers.includes(true)) return always(!negated);
  return covers.includes(null) ? 'unclear' : always(negated);
};

const ofWords = (right: unknown, negated: boolean, wanted: readonly (string | number)[], place: RuleTable): Holds => {
  const values = valuesOf(right, place)?.map(bare);
  if (!values?.every((value) => typeof value === 'string' || typeof value === 'number')) return 'unclear';
  return always(values.some((value) => wanted.includes(value)) !== negated);
};

const ofPayload = (left: Readonly<Record<string, unknown>>, right: unknown, negated: boolean, asked: Asked): Holds => {
  const { question, place } = asked;
  const protocol = left['protocol'];
  const field = left['field'];
  if ((protocol === 'tcp' || protocol === 'th') && field === 'dport')
    return ofPort(right, negated, question.port, place);
  if (protocol === 'ip' || protocol === 'ip6') {
    if ((protocol === 'ip') !== (question.family === 4)) return 'never';
    if (field === 'saddr') return ofSources(right, negated, question.family, place);
    if (field === 'protocol' || field === 'nexthdr') return ofWords(right, negated, ['tcp', 6], place);
    return 'unclear';
  }
  return ['udp', 'udplite', 'sctp', 'dccp', 'icmp', 'icmpv6', 'arp'].includes(String(protocol)) ? 'never' : 'unclear';
};

interface Asked {
  readonly question: Question;
  readonly place: RuleTable;
}

const ofMeta = (key: unknown, right: unknown, negated: boolean, { question, place }: Asked): Holds => {
  if (key === 'l4proto') return ofWords(right, negated, ['tcp', 6], place);
  if (key === 'nfproto') return ofWords(right, negated, question.family === 4 ? ['ipv4', 2] : ['ipv6', 10], place);
  // Packets from another host never arrive on the loopback interface. On which other interface they arrive is unknown.
  if (key === 'iif' || key === 'iifname') return right === 'lo' ? always(negated) : 'unclear';
  return 'unclear';
};

const OPERATORS = ['==', '!=', 'in'];

export const conditionHolds = ({ value }: Statement, asked: Asked): Holds => {
  if (!isRow(value) || !OPERATORS.includes(String(value['op'])) || !isRow(value['left'])) return 'unclear';
  const negated = value['op'] === '!=';
  const { left, right } = value;
  if (isRow(left['payload'])) return ofPayload(left['payload'], right, negated, asked);
  if (isRow(left['meta'])) return ofMeta(left['meta']['key'], right, negated, asked);
  if (isRow(left['ct']) && left['ct']['key'] === 'state') return ofWords(right, negated, ['new'], asked.place);
  return 'unclear';
};
