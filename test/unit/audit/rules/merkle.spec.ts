import { hash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { GrowingTree } from '../../../../src/audit/rules/growing-tree.ts';
import {
  consistencyRanges,
  foldSubtrees,
  inclusionRanges,
  leavesOf,
  nodeHash,
  rootsOfConsistency,
  subtreesOf,
  type LeafRange,
} from '../../../../src/audit/rules/merkle.ts';
import { leafHash, provesConsistency, provesInclusion } from './verify-proofs.ts';

const sha256 = (bytes: Uint8Array): Uint8Array => hash('sha256', bytes, 'buffer');
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const bytes = (text: string): Uint8Array => Buffer.from(text, 'hex');

/** RFC 6962, 2.1, as it is written: the Merkle tree hash of a list of data entries. */
const mth = (entries: readonly Uint8Array[]): Uint8Array => {
  const [only] = entries;
  if (only === undefined) return sha256(new Uint8Array());
  if (entries.length === 1) return sha256(Buffer.concat([Buffer.of(0), only]));
  let k = 1;
  while (k * 2 < entries.length) k *= 2;
  return sha256(Buffer.concat([Buffer.of(1), mth(entries.slice(0, k)), mth(entries.slice(k))]));
};

const headOf = (entries: readonly Uint8Array[], { from, to }: LeafRange): Uint8Array =>
  foldSubtrees(
    sha256,
    subtreesOf({ from, to }).map(({ level, index }) =>
      mth(entries.slice(index * leavesOf(level), (index + 1) * leavesOf(level))),
    ),
  );
const inclusionProof = (entries: readonly Uint8Array[], seq: number): Uint8Array[] =>
  inclusionRanges(seq, entries.length).map((range) => headOf(entries, range));
const consistencyProof = (entries: readonly Uint8Array[], older: number): Uint8Array[] =>
  consistencyRanges(older, entries.length).map((range) => headOf(entries, range));

/** The leaves, heads and proofs of Certificate Transparency's reference tests (google/certificate-transparency, merkle_tree_test.cc). */
const LEAVES = ['', '00', '10', '2021', '3031', '40414243', '5051525354555657', '606162636465666768696a6b6c6d6e6f'].map(
  bytes,
);
const HEADS = [
  '6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d',
  'fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125',
  'aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77',
  'd37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7',
  '4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4',
  '76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef',
  'ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c',
  '5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328',
];
const H96 = '96a296d224f285c67bee93c30f8a309157f0daa35dc5b87e410b78630a09cfc7';
const H5F = '5f083f0a1a33ca076a95279832580db3e0ef4584bdff1f54c8a360f50de3031e';
const H6B = '6b47aaf29ee3c2af9af889bc1fb9254dabd31177f16232dd6aab035ca39bf6e4';
const HCA = 'ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0';

describe('the Merkle tree, against the reference tests of Certificate Transparency', () => {
  it('has their root at each size, including the empty tree', () => {
    const tree = new GrowingTree(sha256);
    expect(hex(tree.root)).toBe('e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855');
    const heads = LEAVES.map((leaf) => {
      tree.add(leafHash(sha256, leaf));
      return hex(tree.root);
    });
    expect(heads).toEqual(HEADS);
  });

  it.each([
    [0, 1, []],
    [0, 8, [H96, H5F, H6B]],
    [5, 8, ['bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b', HCA, HEADS[3]]],
    [2, 3, [HEADS[1]]],
    [1, 5, [HEADS[0], H5F, 'bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b']],
  ] as const)('has their inclusion proof of leaf %i in a tree of %i', (seq, size, proof) => {
    expect(inclusionProof(LEAVES.slice(0, size), seq).map(hex)).toEqual(proof);
  });

  it.each([
    [1, 1, []],
    [1, 8, [H96, H5F, H6B]],
    [6, 8, ['0ebc5d3437fbe2db158b9f126a1d118e308181031d0a949f8dededebc558ef6a', HCA, HEADS[3]]],
    [2, 5, [H5F, 'bc1a0643b12e4d2d7c77918f44e0f4f79a838b6cf9ec5b5c283e1f4d88599e6b']],
  ] as const)('has their consistency proof from %i to %i', (older, newer, proof) => {
    expect(consistencyProof(LEAVES.slice(0, newer), older).map(hex)).toEqual(proof);
  });
});

const sizes = fc.integer({ min: 1, max: 300 });
const entriesOf = (size: number): Uint8Array[] => Array.from({ length: size }, (_, i) => Buffer.from(`entry ${i}`));

describe('the Merkle tree, against the definition of RFC 6962', () => {
  it('grows to the root that the definition gives', async () => {
    await fc.assert(
      fc.property(sizes, (size) => {
        const tree = new GrowingTree(sha256);
        for (const entry of entriesOf(size)) tree.add(leafHash(sha256, entry));
        expect(hex(tree.root)).toBe(hex(mth(entriesOf(size))));
        expect(tree.size).toBe(size);
      }),
    );
  });

  it('reaches the same root from whole subtrees, and refuses misaligned ones', async () => {
    await fc.assert(
      fc.property(sizes, sizes, (one, other) => {
        const from = Math.min(one, other);
        const to = Math.max(one, other);
        const entries = entriesOf(to);
        const tree = new GrowingTree(sha256);
        for (const entry of entries.slice(0, from)) tree.add(leafHash(sha256, entry));
        for (const { level, index } of subtreesOf({ from, to })) {
          const leaves = entries.slice(index * leavesOf(level), (index + 1) * leavesOf(level));
          expect(tree.add(mth(leaves), level)).toBe(true);
        }
        expect(hex(tree.root)).toBe(hex(mth(entries)));
        if (to % 2 === 1) expect(tree.add(nodeHash(sha256, tree.root, tree.root), 1)).toBe(false);
      }),
    );
  });

  it('proves each leaf, and the proof fails for any other leaf, position, size or root', async () => {
    await fc.assert(
      fc.property(sizes, fc.nat(), fc.nat(), (size, anywhere, elsewhere) => {
        const entries = entriesOf(size);
        const seq = anywhere % size;
        const wrong = elsewhere % size;
        const leaf = leafHash(sha256, entries[seq] ?? new Uint8Array());
        const claim = { leaf, seq, size, root: mth(entries), proof: inclusionProof(entries, seq) };
        expect(claim.proof.length).toBeLessThanOrEqual(Math.ceil(Math.log2(size)));
        expect(provesInclusion(sha256, claim)).toBe(true);
        if (wrong !== seq) expect(provesInclusion(sha256, { ...claim, seq: wrong })).toBe(false);
        expect(provesInclusion(sha256, { ...claim, seq: size + wrong })).toBe(false);
        expect(provesInclusion(sha256, { ...claim, leaf: sha256(leaf) })).toBe(false);
        expect(provesInclusion(sha256, { ...claim, root: sha256(claim.root) })).toBe(false);
        expect(provesInclusion(sha256, { ...claim, proof: [...claim.proof, leaf] })).toBe(false);
        expect(provesInclusion(sha256, { ...claim, proof: claim.proof.slice(1) })).toBe(size === 1);
        const spoiled = claim.proof.map((one, index) => (index === wrong % claim.proof.length ? sha256(one) : one));
        expect(provesInclusion(sha256, { ...claim, proof: spoiled })).toBe(size === 1);
      }),
    );
  });

  it('proves consistency, and a modified proof fails', async () => {
    await fc.assert(
      fc.property(sizes, fc.nat(), fc.nat(), (newer, anywhere, elsewhere) => {
        const entries = entriesOf(newer);
        const older = 1 + (anywhere % newer);
        const olderRoot = mth(entries.slice(0, older));
        const newerRoot = mth(entries);
        const claim = { older, newer, olderRoot, newerRoot, proof: consistencyProof(entries, older) };
        expect(provesConsistency(sha256, claim)).toBe(true);
        const rootsFrom = (root: Uint8Array) => rootsOfConsistency(sha256, { size: older, root }, newer, claim.proof);
        expect(rootsFrom(olderRoot)).toEqual({ older: olderRoot, newer: newerRoot });
        expect(rootsFrom(sha256(olderRoot))).not.toEqual({ older: sha256(olderRoot), newer: newerRoot });
        expect(provesConsistency(sha256, { ...claim, olderRoot: sha256(olderRoot) })).toBe(false);
        expect(provesConsistency(sha256, { ...claim, newerRoot: sha256(newerRoot) })).toBe(false);
        expect(provesConsistency(sha256, { ...claim, proof: [...claim.proof, newerRoot] })).toBe(false);
        if (older === newer) return;
        const spoiled = claim.proof.map((one, index) => (index === elsewhere % claim.proof.length ? sha256(one) : one));
        expect(provesConsistency(sha256, { ...claim, proof: spoiled })).toBe(false);
        expect(provesConsistency(sha256, { ...claim, proof: claim.proof.slice(0, -1) })).toBe(false);
        expect(provesConsistency(sha256, { ...claim, older: newer + 1 })).toBe(false);
      }),
    );
  });
});
