/*
 * The Merkle tree of RFC 6962, section 2.1 (the same in RFC 9162): root hashes, inclusion proofs and consistency proofs. Sizes and
 * positions are plain numbers, exact up to 2^53. The caller provides the hash function and the stored hashes of perfect subtrees.
 */
export type Sha256 = (bytes: Uint8Array) => Uint8Array;

/** Leaves from `from` up to but not including `to`. */
export interface LeafRange {
  readonly from: number;
  readonly to: number;
}

/** The perfect subtree of the 2^level leaves from `index * 2^level` on. */
export interface Subtree {
  readonly level: number;
  readonly index: number;
}

/** SHA-256(0x01 ‖ left ‖ right) */
export const nodeHash = (sha256: Sha256, left: Uint8Array, right: Uint8Array): Uint8Array => {
  const bytes = new Uint8Array(1 + left.length + right.length);
  bytes[0] = 1;
  bytes.set(left, 1);
  bytes.set(right, 1 + left.length);
  return sha256(bytes);
};

/** How many leaves a subtree of this level has. */
export const leavesOf = (level: number): number => 2 ** level;

/** The largest power of two that is smaller than n, for n > 1: where RFC 6962 splits a tree. */
const splitOf = (n: number): number => {
  let split = 1;
  while (split * 2 < n) split *= 2;
  return split;
};

/** Splits a range of leaves into perfect subtrees, from left to right, each as large as possible. */
export const subtreesOf = ({ from, to }: LeafRange): Subtree[] => {
  const subtrees: Subtree[] = [];
  for (let at = from; at < to;) {
    let level = 0;
    while (at % leavesOf(level + 1) === 0 && at + leavesOf(level + 1) <= to) level += 1;
    subtrees.push({ level, index: at / leavesOf(level) });
    at += leavesOf(level);
  }
  return subtrees;
};

/**
 * The root hash of a tree, from the hashes of its subtrees.
 * @param hashes in the order of `subtreesOf`; none for the empty tree
 */
export const foldSubtrees = (sha256: Sha256, hashes: readonly Uint8Array[]): Uint8Array => {
  const last = hashes.at(-1);
  if (last === undefined) return sha256(new Uint8Array());
  return hashes.slice(0, -1).reduceRight((right, left) => nodeHash(sha256, left, right), last);
};

/** The ranges whose root hashes prove that a leaf is in a tree, in the order of the proof (PATH of RFC 6962, 2.1.1). */
export const inclusionRanges = (seq: number, size: number): LeafRange[] => {
  const path: LeafRange[] = [];
  let from = 0;
  let to = size;
  while (to - from > 1) {
    const middle = from + splitOf(to - from);
    if (seq < middle) {
      path.push({ from: middle, to });
      to = middle;
    } else {
      path.push({ from, to: middle });
      from = middle;
    }
  }
  return path.reverse();
};

/**
 * The ranges whose root hashes prove that a tree extends a smaller one (PROOF of RFC 6962, 2.1.2).
 * @param older the size of the smaller tree, from 1 to `newer`
 */
export const consistencyRanges = (older: number, newer: number): LeafRange[] => {
  const path: LeafRange[] = [];
  let from = 0;
  let to = newer;
  let isWhole = true;
  while (older !== to) {
    const middle = from + splitOf(to - from);
    if (older <= middle) {
      path.push({ from: middle, to });
      to = middle;
    } else {
      path.push({ from, to: middle });
      from = middle;
      isWhole = false;
    }
  }
  if (!isWhole) path.push({ from, to });
  return path.reverse();
};

/**
 * The root hashes of two trees, from a proof that the newer extends the older. The proof holds if both are the known ones.
 * @param older the known root hash of the older tree, which the proof leaves out if that tree is a whole subtree
 * @returns null if the proof has the wrong length
 */
export const rootsOfConsistency = (
  sha256: Sha256,
  older: { readonly size: number; readonly root: Uint8Array },
  newerSize: number,
  proof: readonly Uint8Array[],
): { readonly older: Uint8Array; readonly newer: Uint8Array } | null => {
  const ranges = consistencyRanges(older.size, newerSize);
  if (ranges.length !== proof.length) return null;
  const start = ranges[0]?.to === older.size ? 1 : 0;
  const first = (start === 1 && proof[0]) || older.root;
  return proof
    .slice(start)
    .reduce(
      (roots, hash, at) =>
        (ranges[start + at]?.from ?? 0) < older.size
          ? { older: nodeHash(sha256, hash, roots.older), newer: nodeHash(sha256, hash, roots.newer) }
          : { ...roots, newer: nodeHash(sha256, roots.newer, hash) },
      { older: first, newer: first },
    );
};
