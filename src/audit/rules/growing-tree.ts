import { foldSubtrees, leavesOf, nodeHash, type Sha256 } from './merkle.ts';

/** A Merkle tree that grows from left to right by leaves or whole subtrees. It stores only what its root hash needs. */
export class GrowingTree {
  private readonly sha256: Sha256;
  private readonly subtrees: { readonly level: number; readonly hash: Uint8Array }[] = [];
  #size = 0;

  constructor(sha256: Sha256) {
    this.sha256 = sha256;
  }

  /** The number of leaves. */
  get size(): number {
    return this.#size;
  }

  /** The root hash (RFC 6962, 2.1). */
  get root(): Uint8Array {
    return foldSubtrees(
      this.sha256,
      this.subtrees.map(({ hash }) => hash),
    );
  }

  /**
   * Adds a leaf, or a perfect subtree of 2^level leaves.
   * @returns false, and adds nothing, if a subtree of this size cannot begin here
   */
  add(hash: Uint8Array, level = 0): boolean {
    if (this.#size % leavesOf(level) !== 0) return false;
    this.#size += leavesOf(level);
    let added = { level, hash };
    for (let last = this.subtrees.at(-1); last?.level === added.level; last = this.subtrees.at(-1)) {
      this.subtrees.pop();
      added = { level: added.level + 1, hash: nodeHash(this.sha256, last.hash, added.hash) };
    }
    this.subtrees.push(added);
    return true;
  }
}
