import type { DataSource, EntityManager } from 'typeorm';
import { GrowingTree } from '../../../src/audit/rules/growing-tree.ts';
import { canonicalJson, hashedOf, leafText } from '../../../src/audit/rules/leaf.ts';
import { instant } from '../../../src/kernel/time.ts';
import { sha256Bytes } from '../../../src/platform/crypto/digest.ts';

export interface StoredEvent {
  readonly id: string;
  readonly at: number | string;
  readonly kind: string;
  readonly customer_id: string | null;
  readonly actor: string;
  readonly data: string;
  readonly seq: number | string;
  readonly leaf_hash: string;
}

/** Every row of the log, in its order. */
export const storedEvents = (source: DataSource | EntityManager): Promise<StoredEvent[]> =>
  source.query('SELECT * FROM audit_events ORDER BY seq');

/** Rebuilds the tree from the rows alone, and checks each stored hash against it. */
export const recomputed = async (source: DataSource | EntityManager) => {
  const events = await storedEvents(source);
  const tree = new GrowingTree(sha256Bytes);
  const hashes: Uint8Array[] = [];
  const wrong: number[] = [];
  for (const [index, row] of events.entries()) {
    const { id, kind, customer_id: customerId } = row;
    const [actor, data] = [row.actor, row.data].map((text) => canonicalJson(JSON.parse(text))) as [string, string];
    const text = leafText({ seq: index, id, at: instant(Number(row.at)), kind, customerId, actor, data });
    const hash = sha256Bytes(Buffer.from(hashedOf(text), 'utf8'));
    if (Number(row.seq) !== index || hash.toBase64() !== row.leaf_hash || actor !== row.actor || data !== row.data)
      wrong.push(index);
    tree.add(hash);
    hashes.push(hash);
  }
  return { size: tree.size, root: tree.root.toBase64(), tiers: tiersOver(hashes), wrong };
};

/** The root hashes of each 256 leaves, and of each 256 of those. */
const tiersOver = (leaves: readonly Uint8Array[]): Map<string, string> => {
  const tiers = new Map<string, string>();
  let below = leaves;
  for (let tier = 1; below.length >= 256; tier += 1) {
    const heads: Uint8Array[] = [];
    for (let at = 0; at + 256 <= below.length; at += 256) {
      const tree = new GrowingTree(sha256Bytes);
      for (const hash of below.slice(at, at + 256)) tree.add(hash);
      tiers.set(`${tier} ${heads.length}`, tree.root.toBase64());
      heads.push(tree.root);
    }
    below = heads;
  }
  return tiers;
};
