import type { LogCheckOptions } from '../../../src/audit/rules/check-log.ts';
import { printLine, readLine } from '../../../src/audit/rules/export-line.ts';
import { GrowingTree } from '../../../src/audit/rules/growing-tree.ts';
import { canonicalJson, hashedOf } from '../../../src/audit/rules/leaf.ts';
import { checkpointBody, readCheckpoint, signedNote, verifierKey } from '../../../src/audit/rules/signed-note.ts';
import { sha256Base64, sha256Bytes } from '../../../src/platform/crypto/digest.ts';
import { generateEd25519, signEd25519 } from '../../../src/platform/crypto/ed25519.ts';
import type { Chance } from './seeded.ts';

export interface Tampered {
  readonly kind: string;
  readonly bytes: Buffer;
  /** The line at which it must be found, from 1; null: only the entry is known. */
  readonly line: number | null;
  /** The first entry that was tampered with; null: only the line is known. */
  readonly entry: number | null;
}

type Lines = readonly string[];

const bytesOf = (lines: Lines): Buffer => Buffer.from(lines.map((line) => `${line}\n`).join(''));
const isEvent = (line: string): boolean => readLine(line)?.kind === 'event';
const seqOf = (line: string): number => {
  const read = readLine(line);
  return read !== null && 'seq' in read ? read.seq : -1;
};
const indexOf = (lines: Lines, chance: Chance, fits: (line: string) => boolean): number =>
  chance.of(lines.flatMap((line, index) => (fits(line) ? [index] : [])));
const isCheckpoint = (line: string): boolean => readLine(line)?.kind === 'checkpoint';

/** The event with a different reason and a matching leaf hash. */
const rewritten = (line: string): string => {
  const read = readLine(line);
  if (read?.kind !== 'event') throw new Error('no event');
  const event = JSON.parse(read.leaf) as { data: object };
  const leaf = canonicalJson({ ...event, data: { ...event.data, reason: 'nothing happened' } });
  return printLine({ ...read, leaf, leafHash: sha256Base64(hashedOf(leaf)) });
};

/** Recomputes every checkpoint for the new content, and signs it with another key of the same name. */
const resigned = (lines: Lines): string[] => {
  const tree = new GrowingTree(sha256Bytes);
  const { privateKeyPem, publicKey } = generateEd25519();
  return lines.map((text) => {
    const line = readLine(text);
    if (line?.kind === 'event') tree.add(Buffer.from(line.leafHash, 'base64'));
    if (line?.kind === 'hidden') tree.add(Buffer.from(line.hash, 'base64'), line.level);
    if (line?.kind !== 'checkpoint') return text;
    const origin = readCheckpoint(line.text)?.origin ?? '';
    const body = checkpointBody({ origin, size: tree.size, rootHash: tree.root.toBase64() });
    const key = verifierKey(sha256Bytes, origin, publicKey);
    return printLine({ ...line, text: signedNote(body, key, signEd25519(privateKeyPem, Buffer.from(body))) });
  });
};

const KINDS: Readonly<
  Record<string, (lines: Lines, chance: Chance, options: LogCheckOptions) => Omit<Tampered, 'kind'>>
> = {
  'another byte': (lines, chance) => {
    const bytes = bytesOf(lines);
    const at = chance.below(bytes.length);
    const before = bytes[at] ?? 0;
    bytes[at] = (before + 1 + chance.below(255)) % 256;
    const line = bytesOf(lines).subarray(0, at).toString('latin1').split('\n').length;
    const hit = lines[line - 1] ?? '';
    // Hidden entries are only hashes, so the mismatch shows at the next checkpoint.
    const isHidden = readLine(hit)?.kind === 'hidden';
    return { bytes, line: isHidden ? null : line, entry: seqOf(hit) < 0 ? null : seqOf(hit) };
  },
  'a line left out': (lines, chance) => {
    const at = indexOf(lines, chance, (line) => !isCheckpoint(line));
    return { bytes: bytesOf(lines.toSpliced(at, 1)), line: null, entry: seqOf(lines[at] ?? '') };
  },
  'a line twice': (lines, chance) => {
    const at = indexOf(lines, chance, isEvent);
    return { bytes: bytesOf(lines.toSpliced(at, 0, lines[at] ?? '')), line: at + 2, entry: seqOf(lines[at] ?? '') + 1 };
  },
  'an event put in between': (lines, chance) => {
    const at = indexOf(lines, chance, isEvent);
    return {
      bytes: bytesOf(lines.toSpliced(at, 0, rewritten(lines[at] ?? ''))),
      line: null,
      entry: seqOf(lines[at] ?? ''),
    };
  },
  'two lines exchanged': (lines, chance) => {
    const events = lines.flatMap((line, index) => (isEvent(line) ? [index] : []));
    const first = chance.below(events.length - 1);
    const [one = 0, other = 0] = [events[first], events[first + 1 + chance.below(events.length - first - 1)]];
    const changed = lines.with(one, lines[other] ?? '').with(other, lines[one] ?? '');
    return { bytes: bytesOf(changed), line: one + 1, entry: seqOf(lines[one] ?? '') };
  },
  'the end cut off': (lines, chance) => {
    const bytes = bytesOf(lines);
    const kept = bytes.subarray(0, chance.below(bytes.length));
    return { bytes: kept, line: kept.toString('latin1').split('\n').length, entry: null };
  },
  'an event rewritten with its hash': (lines, chance) => {
    const at = indexOf(lines, chance, isEvent);
    return { bytes: bytesOf(lines.with(at, rewritten(lines[at] ?? ''))), line: null, entry: seqOf(lines[at] ?? '') };
  },
  'an event rewritten, and all checkpoints signed anew': (lines, chance) => {
    const at = indexOf(lines, chance, isEvent);
    const line = lines.findIndex(isCheckpoint) + 1;
    return { bytes: bytesOf(resigned(lines.with(at, rewritten(lines[at] ?? '')))), line, entry: null };
  },
  'a checkpoint left out': (lines, chance) => {
    const at = indexOf(lines.slice(0, -1), chance, isCheckpoint);
    return { bytes: bytesOf(lines.toSpliced(at, 1)), line: lines.length - 1, entry: null };
  },
  'an older checkpoint in the place of a newer': (lines, chance) => {
    const older = lines.findIndex(isCheckpoint);
    const at = indexOf(lines, chance, (line) => isCheckpoint(line) && line !== lines[older]);
    const text = (JSON.parse(lines[older] ?? '') as { checkpoint: string }).checkpoint;
    const read = readLine(lines[at] ?? '');
    const line = read?.kind === 'checkpoint' ? printLine({ ...read, text }) : '';
    return { bytes: bytesOf(lines.with(at, line)), line: at + 1, entry: null };
  },
};

/** Tampers with an export in one of ten ways. */
export const tamperWithExport = (lines: Lines, chance: Chance, options: LogCheckOptions): Tampered => {
  const kind = chance.of(Object.keys(KINDS));
  const tamper = KINDS[kind];
  if (!tamper) throw new Error(kind);
  return { kind, ...tamper(lines, chance, options) };
};
