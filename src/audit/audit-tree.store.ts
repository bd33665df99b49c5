import { Injectable } from '@nestjs/common';
import { fromBase64 } from './rules/base64.ts';
import { GrowingTree } from './rules/growing-tree.ts';
import { foldSubtrees, leavesOf, subtreesOf, type LeafRange, type Subtree } from './rules/merkle.ts';
import { instant, type Instant } from '../kernel/time.ts';
import { sha256Bytes } from '../platform/crypto/digest.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { changeRows, insertMany, updatedRows } from '../platform/database/each-row.ts';
import { plainRows } from '../platform/database/rows.ts';
import { damaged } from './damaged.ts';

/** Each tier above the leaves covers eight levels of the tree: 256 hashes of one tier make one of the next. */
const LEVELS = 8;
const TILE_WIDTH = 2 ** LEVELS;

const GROW = "UPDATE audit_tree SET size = size + ? WHERE key = 'this' RETURNING size";
const SIZE = "SELECT size FROM audit_tree WHERE key = 'this'";
const RECHECKED = "SELECT recheck_from, rechecked_at, intact_at, damage FROM audit_tree WHERE key = 'this'";
const NOTE_WELL =
  "UPDATE audit_tree SET recheck_from = ?, rechecked_at = ?, intact_at = COALESCE(?, intact_at), damage = NULL WHERE key = 'this' AND COALESCE(damage, '') = ?";
const NOTE_DAMAGE = "UPDATE audit_tree SET recheck_from = ?, damage = ? WHERE key = 'this'";
const LEAVES = 'SELECT seq AS position, leaf_hash AS hash FROM audit_events WHERE seq >= ? AND seq < ?';
const NODES = 'SELECT position, hash FROM audit_nodes WHERE tier = ? AND position >= ? AND position < ?';
const INSERT_NODES = 'INSERT INTO audit_nodes (tier, position, hash)';

type SizeRow = Readonly<{ size: number | string }>;
type RecheckedRow = Readonly<{
  recheck_from: number | string;
  rechecked_at: number | string;
  intact_at: number | string | null;
  damage: string | null;
}>;
type HashRow = Readonly<{ position: number | string; hash: string }>;

/** The progress of checking the rows against their hashes. */
export interface Rechecked {
  /** Where the next part begins. */
  readonly from: number;
  /** When the last part was checked. */
  readonly at: number;
  /** When the last part of the log was last found intact, and so all of it. */
  readonly intactAt: Instant | null;
  /** What is wrong with the part that begins there, as a sentence, or null. */
  readonly damage: string | null;
}

/** 256 consecutive hashes of one tier, with gaps where hashes are missing. */
interface Tile {
  readonly tier: number;
  readonly from: number;
  readonly hashes: readonly string[];
}

/** Returns the root hash of a perfect subtree. */
export type HeadOf = (subtree: Subtree) => Promise<Uint8Array>;
/** Runs a part of the work when its turn comes. */
export type InTurn = <T>(piece: () => Promise<T>) => Promise<T>;

const sizeIn = ([row]: readonly SizeRow[]): number => {
  if (!row) throw new Error('the row with the size of the audit log is missing');
  return Number(row.size);
};

/** The Merkle tree of the events. Leaf hashes are stored with the events, and above them one hash for each 256, 65,536, … events. */
@Injectable()
export class AuditTreeStore {
  async size(session: Session): Promise<number> {
    return sizeIn(await plainRows<SizeRow>(session, SIZE, []));
  }

  /**
   * Reserves positions for more events. On PostgreSQL this locks the row until the transaction ends.
   * @returns the position of the first new event
   */
  async grow(tx: Transaction, by: number): Promise<number> {
    return sizeIn(await updatedRows<SizeRow>(tx, GROW, [by])) - by;
  }

  /** Stores the hashes above new leaves: one for each 256 that are now complete, and so on upwards. */
  async complete(tx: Transaction, before: number, after: number, tier = 0): Promise<void> {
    const first = Math.floor(before / TILE_WIDTH);
    const end = Math.floor(after / TILE_WIDTH);
    if (first === end) return;
    const rows: (string | number)[][] = [];
    for (let position = first; position < end; position += 1)
      rows.push([tier + 1, position, headOver(await this.tile(tx, tier, position * TILE_WIDTH)).toBase64()]);
    await insertMany(tx, INSERT_NODES, rows);
    await this.complete(tx, first, end, tier + 1);
  }

  async rechecked(session: Session): Promise<Rechecked> {
    const [row] = await plainRows<RecheckedRow>(session, RECHECKED, []);
    const intactAt = row?.intact_at ? instant(Number(row.intact_at)) : null;
    return { from: Number(row?.recheck_from), at: Number(row?.rechecked_at), intactAt, damage: row?.damage ?? null };
  }

  /** The part is intact. @param seen the recorded damage before the check. Newer damage that another process found is kept. */
  async markIntact(tx: Transaction, next: number, at: Instant, seen: string | null): Promise<void> {
    await changeRows(tx, NOTE_WELL, [next, at, next === 0 ? at : null, seen ?? '']);
  }

  async noteDamage(tx: Transaction, from: number, damage: string): Promise<void> {
    await changeRows(tx, NOTE_DAMAGE, [from, damage]);
  }

  /** Checks the stored hashes that were completed by the last leaf before `end`. @throws a problem: `audit_log_damaged` */
  async verify(session: Session, end: number, tier = 0): Promise<void> {
    if (end === 0 || end % TILE_WIDTH !== 0) return;
    const index = end / TILE_WIDTH - 1;
    const made = headOver(await this.tile(session, tier, index * TILE_WIDTH));
    const kept = await this.heads(session)({ level: (tier + 1) * LEVELS, index });
    if (made.toBase64() !== kept.toBase64())
      throw damaged(`hash ${index} of tier ${tier + 1} does not match its events`);
    await this.verify(session, end / TILE_WIDTH, tier + 1);
  }

  /** The root hash of a range of leaves. @throws a problem: `audit_log_damaged` */
  async head(session: Session, range: LeafRange): Promise<Uint8Array> {
    const headOf = this.heads(session);
    const hashes: Uint8Array[] = [];
    for (const subtree of subtreesOf(range)) hashes.push(await headOf(subtree));
    return foldSubtrees(sha256Bytes, hashes);
  }

  /** Root hashes of complete subtrees. The last tile of each tier is cached, so reading from left to right reads each tile once. */
  heads(session: Session, inTurn: InTurn = (piece) => piece()): HeadOf {
    const last: Tile[] = [];
    return async ({ level, index }) => {
      const tier = Math.floor(level / LEVELS);
      const width = leavesOf(level % LEVELS);
      const at = (index * width) % TILE_WIDTH;
      const from = index * width - at;
      const known = last[tier];
      const tile = known?.from === from ? known : await inTurn(() => this.tile(session, tier, from));
      last[tier] = tile;
      return headOver(tile, at, width);
    };
  }

  private async tile(session: Session, tier: number, from: number): Promise<Tile> {
    const rows =
      tier === 0
        ? await plainRows<HashRow>(session, LEAVES, [from, from + TILE_WIDTH])
        : await plainRows<HashRow>(session, NODES, [tier, from, from + TILE_WIDTH]);
    const hashes: string[] = [];
    for (const { position, hash } of rows) hashes[Number(position) - from] = hash;
    return { tier, from, hashes };
  }
}

const headOver = ({ tier, from, hashes }: Tile, at = 0, width = TILE_WIDTH): Uint8Array => {
  const tree = new GrowingTree(sha256Bytes);
  // forEach skips the gaps.
  hashes.slice(at, at + width).forEach((text) => {
    const hash = fromBase64(text);
    if (hash) tree.add(hash);
  });
  if (tree.size !== width)
    throw damaged(`only ${tree.size} of ${width} hashes of tier ${tier} from position ${from + at} exist`);
  return tree.root;
};
