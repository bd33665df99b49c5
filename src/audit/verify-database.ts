import { sha256Bytes } from '../platform/crypto/digest.ts';
import type { Snapshot } from '../platform/database/snapshot.ts';
import type { StoredEvent } from './audit.store.ts';
import { leafOf } from './export-rows.ts';
import { fromBase64 } from './rules/base64.ts';
import { LogCheck, type Bad, type LogCheckOptions } from './rules/check-log.ts';
import { GrowingTree } from './rules/growing-tree.ts';
import { canonicalJson } from './rules/leaf.ts';

export type DatabaseVerdict =
  | { readonly ok: true; readonly size: number; readonly checkpoints: number }
  | { readonly ok: false; readonly bad: Bad };

type NodeRow = Readonly<{ tier: number; position: number; hash: string }>;
type CheckpointRow = Readonly<{ size: number; root_hash: string; text: string }>;

const TILE_WIDTH = 256;

/** Computes the hashes for each 256, 65,536, … entries again. */
class Tiers {
  private readonly open: GrowingTree[] = [];

  /** Adds a leaf. @returns the nodes that it completes */
  add(hash: Uint8Array, at: number, tier = 0): NodeRow[] {
    const tree = (this.open[tier] ??= new GrowingTree(sha256Bytes));
    tree.add(hash);
    if (tree.size < TILE_WIDTH) return [];
    const position = Math.floor(at / TILE_WIDTH);
    this.open[tier] = new GrowingTree(sha256Bytes);
    return [{ tier: tier + 1, position, hash: tree.root.toBase64() }, ...this.add(tree.root, position, tier + 1)];
  }
}

/** The service only writes canonical JSON, so any other form was written by somebody else. */
const isCanonical = (json: string): boolean => {
  try {
    return canonicalJson(JSON.parse(json)) === json;
  } catch {
    return false;
  }
};

/** Checks all rows of the audit tables against each other and against the signatures, in the order of the entries. */
export const verifyDatabase = async (database: Snapshot, options: LogCheckOptions): Promise<DatabaseVerdict> => {
  const log = new LogCheck(options);
  const tables = await readTables(database);
  const tiers = new Tiers();
  for await (const row of database.rows<StoredEvent>('SELECT * FROM audit_events ORDER BY seq')) {
    const bad = eventIsBad(log, row) ?? tablesAreBad(log, tables, tiers, fromBase64(row.leaf_hash) ?? new Uint8Array());
    if (bad) return { ok: false, bad };
  }
  const bad = log.end() ?? endIsBad(log, tables);
  return bad ? { ok: false, bad } : { ok: true, size: log.size, checkpoints: tables.checkpointCount };
};

interface Tables {
  readonly size: number;
  readonly nodes: Map<string, string>;
  readonly checkpoints: Map<number, CheckpointRow>;
  readonly checkpointCount: number;
}

const readTables = async (database: Snapshot): Promise<Tables> => {
  const [tree] = await Array.fromAsync(database.rows<{ size: number }>('SELECT size FROM audit_tree'));
  const nodes = await Array.fromAsync(database.rows<NodeRow>('SELECT tier, position, hash FROM audit_nodes'));
  const kept = 'SELECT size, root_hash, text FROM audit_checkpoints ORDER BY size';
  const checkpoints = await Array.fromAsync(database.rows<CheckpointRow>(kept));
  return {
    size: tree?.size ?? -1,
    nodes: new Map(nodes.map(({ tier, position, hash }) => [`${tier} ${position}`, hash])),
    checkpoints: new Map(checkpoints.map((row) => [row.size, row])),
    checkpointCount: checkpoints.length,
  };
};

const eventIsBad = (log: LogCheck, row: StoredEvent): Bad | null => {
  if (!isCanonical(row.actor) || !isCanonical(row.data) || !Number.isSafeInteger(row.at))
    return log.nextIsBad('its row was changed');
  return log.event(Number(row.seq), leafOf(row), row.leaf_hash);
};

/** Checks the other tables against the entries read so far. */
const tablesAreBad = (log: LogCheck, tables: Tables, tiers: Tiers, leaf: Uint8Array): Bad | null => {
  for (const { tier, position, hash } of tiers.add(leaf, log.size - 1)) {
    const key = `${tier} ${position}`;
    const width = TILE_WIDTH ** tier;
    const range = { from: position * width, to: (position + 1) * width - 1 };
    if (tables.nodes.get(key) !== hash) return { ...range, why: 'they do not match their common hash' };
    tables.nodes.delete(key);
  }
  const checkpoint = tables.checkpoints.get(log.size);
  if (!checkpoint) return null;
  tables.checkpoints.delete(log.size);
  const bad = log.checkpoint(checkpoint.text);
  if (bad) return bad;
  const agrees = checkpoint.text.split('\n')[2] === checkpoint.root_hash;
  return agrees ? null : log.nextIsBad('the row of the checkpoint before it was changed');
};

const endIsBad = (log: LogCheck, { size, nodes, checkpoints }: Tables): Bad | null => {
  const [beyond] = [...checkpoints.keys()].sort((a, b) => a - b);
  if (beyond !== undefined) return log.short(beyond);
  if (size > log.size) return log.short(size);
  if (size < log.size) return { from: size, to: log.size - 1, why: `there should be only ${size} entries` };
  return nodes.size > 0 ? log.nextIsBad('there is a hash for entries that do not exist') : null;
};
