import { parseJson } from '../../kernel/json.ts';

/** An nftables rule set as `nft -j list ruleset` prints it (libnftables-json(5)), reduced to what decides about incoming connections. */
export interface Ruleset {
  readonly baseChains: readonly BaseChain[];
  /** By `family table chain`. */
  readonly rules: ReadonlyMap<string, readonly Rule[]>;
  /** The elements of named sets, by `family table set`; null for sets without plain values. */
  readonly sets: ReadonlyMap<string, readonly unknown[] | null>;
}

/** A chain that filters packets to this host. */
export interface BaseChain {
  readonly family: string;
  readonly table: string;
  readonly chain: string;
  readonly drops: boolean;
}

/** The statements of a rule, each an object with one key. */
export type Rule = readonly Statement[];

export interface Statement {
  readonly kind: string;
  readonly value: unknown;
}

type Row = Readonly<Record<string, unknown>>;

export const isRow = (value: unknown): value is Row =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const placeIn = (family: string, table: string, name: string): string => `${family} ${table} ${name}`;

/** Far more than any arbiter has. */
const MAX_OBJECTS = 20_000;

/** The family, table and name of an object; null if one is missing. */
const placeOf = ({ family, table }: Row, name: unknown): readonly [string, string, string] | null =>
  typeof family === 'string' && typeof table === 'string' && typeof name === 'string' ? [family, table, name] : null;

const statementsOf = (expr: unknown): Rule | null => {
  if (!Array.isArray(expr)) return null;
  const statements = expr.map((one: unknown) => {
    const entries = isRow(one) ? Object.entries(one) : [];
    const [entry] = entries;
    return entry && entries.length === 1 ? { kind: entry[0], value: entry[1] } : null;
  });
  return statements.every((statement) => statement !== null) ? statements : null;
};

/** Without `policy` a base chain accepts (nft(8)). */
const baseChainOf = (row: Row): BaseChain | null => {
  const place = placeOf(row, row['name']);
  if (!place || row['hook'] !== 'input' || row['type'] !== 'filter') return null;
  const [family, table, chain] = place;
  return { family, table, chain, drops: row['policy'] === 'drop' };
};

/** @returns null if the text is not a valid rule set */
export const readRuleset = (text: string): Ruleset | null => {
  const objects = objectsIn(text);
  if (objects === null) return null;
  const baseChains: BaseChain[] = [];
  const rules = new Map<string, Rule[]>();
  const sets = new Map<string, readonly unknown[] | null>();
  for (const { kind, value } of objects) {
    if (!isRow(value)) return null;
    if (kind === 'chain') {
      const chain = baseChainOf(value);
      if (chain) baseChains.push(chain);
    }
    if (kind === 'rule') {
      const place = placeOf(value, value['chain']);
      const rule = statementsOf(value['expr']);
      if (!place || !rule) return null;
      rules.getOrInsert(placeIn(...place), []).push(rule);
    }
    if (kind === 'set') {
      const place = placeOf(value, value['name']);
      if (!place) return null;
      const elements: unknown = value['elem'] ?? [];
      const isPlain = Array.isArray(elements) && typeof value['type'] === 'string';
      sets.set(placeIn(...place), isPlain ? (elements as unknown[]) : null);
    }
  }
  return { baseChains, rules, sets };
};

const objectsIn = (text: string): readonly Statement[] | null => {
  const parsed = parseJson(text);
  const list = isRow(parsed) ? parsed['nftables'] : null;
  if (!Array.isArray(list) || list.length > MAX_OBJECTS) return null;
  const objects = statementsOf(list);
  return objects?.[0]?.kind === 'metainfo' ? objects : null;
};
