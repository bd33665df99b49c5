import { fromBase64 } from './base64.ts';
import { GrowingTree } from './growing-tree.ts';
import { hashedOf } from './leaf.ts';
import { leavesOf, type Sha256 } from './merkle.ts';
import { isSignedBy, readCheckpoint, type TreeHead, type VerifierKey, type VerifyEd25519 } from './signed-note.ts';

/** The first error, and the entries that it is among: a single one, unless only a checkpoint reveals the error. */
export interface Bad {
  readonly from: number;
  readonly to: number;
  readonly why: string;
}

/** @param line where in an export it is */
export const describeBad = ({ from, to, why }: Bad, line?: number): string => {
  const entries = from === to ? `entry ${from}` : `entries ${from} to ${to}`;
  return `${entries}${line === undefined ? '' : ` (line ${line})`}: ${why}`;
};

export interface LogCheckOptions {
  readonly sha256: Sha256;
  /** SHA-256 of a text's UTF-8, in base64. */
  readonly sha256Base64: (text: string) => string;
  readonly verify: VerifyEd25519;
  readonly key: VerifierKey;
  /** Checkpoints that the user kept elsewhere. Each is compared with the log. */
  readonly known: readonly TreeHead[];
}

/** Checks the entries of a log, from first to last, against their hashes and against signed checkpoints. */
export class LogCheck {
  private readonly options: LogCheckOptions;
  private readonly tree: GrowingTree;
  private readonly known: TreeHead[];
  private proven = 0;
  /** How many known checkpoints could not be compared, because the export hides the entries around them. */
  skipped = 0;

  constructor(options: LogCheckOptions) {
    this.options = options;
    this.tree = new GrowingTree(options.sha256);
    this.known = options.known.toSorted((one, other) => one.size - other.size);
  }

  /** The number of entries so far. */
  get size(): number {
    return this.tree.size;
  }

  /** Of the entries so far, in base64. */
  get rootHash(): string {
    return this.tree.root.toBase64();
  }

  /** The next entry. @returns what is wrong, or null */
  event(seq: number, leaf: string, leafHash: string): Bad | null {
    const hash = this.options.sha256Base64(hashedOf(leaf));
    if (seq !== this.size) return this.misplaced(seq);
    if (hash !== leafHash) return this.nextIsBad('it does not match its hash');
    return this.add(hash, 0);
  }

  /** A subtree of hidden entries. @returns what is wrong, or null */
  hidden(seq: number, level: number, hash: string): Bad | null {
    if (seq !== this.size) return this.misplaced(seq);
    return this.add(hash, level);
  }

  /** A checkpoint over all entries so far. @returns what is wrong, or null */
  checkpoint(text: string): Bad | null {
    const read = readCheckpoint(text);
    if (read === null) return this.nextIsBad('the checkpoint before it is not a signed note');
    if (!isSignedBy(read, this.options.key, this.options.verify))
      return this.nextIsBad('the checkpoint before it is not signed by the key of this log');
    if (read.size !== this.size) return this.nextIsBad(`the checkpoint before it covers ${read.size} entries`);
    return this.agree(read);
  }

  /** After the last entry. @returns what is wrong, or null */
  end(): Bad | null {
    const [longer] = this.known;
    return longer ? this.short(longer.size) : null;
  }

  /** Entries are missing, at the end or anywhere after the last proven checkpoint. */
  short(size: number): Bad {
    return { from: this.proven, to: size - 1, why: `only ${this.size} of ${size} entries exist` };
  }

  /** An error in the entry that should come next. */
  nextIsBad(why: string): Bad {
    return { from: this.size, to: this.size, why };
  }

  /** If an entry is repeated, either copy may be the false one. */
  private misplaced(seq: number): Bad {
    return {
      ...this.nextIsBad(`entry ${seq} is in the position of entry ${this.size}`),
      from: Math.min(seq, this.size),
    };
  }

  private add(text: string, level: number): Bad | null {
    const hash = fromBase64(text);
    if (hash?.length !== 32 || !this.tree.add(hash, level))
      return { ...this.nextIsBad('there is no such subtree'), to: this.size + leavesOf(level) - 1 };
    for (let next = this.known[0]; next && next.size <= this.size; next = this.known[0]) {
      this.known.shift();
      const bad = next.size === this.size ? this.agree(next) : null;
      if (bad) return bad;
      if (next.size < this.size) this.skipped += 1;
    }
    return null;
  }

  private agree({ size, rootHash }: TreeHead): Bad | null {
    if (this.rootHash !== rootHash) {
      const to = Math.max(this.proven, size - 1);
      return { from: this.proven, to, why: `they do not match the checkpoint for ${size} entries` };
    }
    this.proven = size;
    return null;
  }
}
