import { nodeHash, subtreesOf, type Sha256 } from '../../../../src/audit/rules/merkle.ts';

/* The auditor's side of RFC 9162. The service only creates proofs; tests verify them with this. */

/** SHA-256(0x00 ‖ data) */
export const leafHash = (sha256: Sha256, data: Uint8Array): Uint8Array => {
  const bytes = new Uint8Array(1 + data.length);
  bytes.set(data, 1);
  return sha256(bytes);
};

const same = (one: Uint8Array, other: Uint8Array): boolean =>
  one.length === other.length && one.every((byte, index) => byte === other[index]);

const half = (n: number): number => Math.floor(n / 2);
const isOdd = (n: number): boolean => n % 2 === 1;

export interface Inclusion {
  readonly leaf: Uint8Array;
  readonly seq: number;
  readonly size: number;
  readonly root: Uint8Array;
  readonly proof: readonly Uint8Array[];
}

/** Whether the proof shows that the leaf is at this position of the tree (RFC 9162, 2.1.3.2). */
export const provesInclusion = (sha256: Sha256, { leaf, seq, size, root, proof }: Inclusion): boolean => {
  if (!Number.isSafeInteger(seq) || seq < 0 || seq >= size) return false;
  let at = seq;
  let last = size - 1;
  let hash = leaf;
  for (const sibling of proof) {
    if (last === 0) return false;
    if (isOdd(at) || at === last) {
      hash = nodeHash(sha256, sibling, hash);
      for (; !isOdd(at) && at !== 0; last = half(last)) at = half(at);
    } else {
      hash = nodeHash(sha256, hash, sibling);
    }
    at = half(at);
    last = half(last);
  }
  return last === 0 && same(hash, root);
};

export interface Consistency {
  readonly older: number;
  readonly newer: number;
  readonly olderRoot: Uint8Array;
  readonly newerRoot: Uint8Array;
  readonly proof: readonly Uint8Array[];
}

/** Whether the proof shows that the newer tree begins with all leaves of the older one (RFC 9162, 2.1.4.2). */
export const provesConsistency = (sha256: Sha256, claim: Consistency): boolean => {
  const { older, newer, olderRoot, newerRoot } = claim;
  if (older === newer) return claim.proof.length === 0 && same(olderRoot, newerRoot);
  if (older < 1 || older > newer) return false;
  const isPowerOfTwo = subtreesOf({ from: 0, to: older }).length === 1;
  const [first, ...path] = isPowerOfTwo ? [olderRoot, ...claim.proof] : claim.proof;
  if (first === undefined) return false;
  let at = older - 1;
  let last = newer - 1;
  for (; isOdd(at); last = half(last)) at = half(at);
  let ofOlder = first;
  let ofNewer = first;
  for (const hash of path) {
    if (last === 0) return false;
    if (isOdd(at) || at === last) {
      ofOlder = nodeHash(sha256, hash, ofOlder);
      ofNewer = nodeHash(sha256, hash, ofNewer);
      for (; !isOdd(at) && at !== 0; last = half(last)) at = half(at);
    } else {
      ofNewer = nodeHash(sha256, ofNewer, hash);
    }
    at = half(at);
    last = half(last);
  }
  return last === 0 && same(ofOlder, olderRoot) && same(ofNewer, newerRoot);
};
