import { parseJson } from '../../kernel/json.ts';

/*
 * The lines of an NDJSON export. Each is canonical JSON, so there is only one way to write it, and verification accepts no other.
 * The line of an event contains its exact leaf. Other customers' events appear as hashes, so every export contains the whole tree.
 */
export type ExportLine =
  | { readonly kind: 'event'; readonly seq: number; readonly leaf: string; readonly leafHash: string }
  /** 2^level leaves from `seq` on that this export hides. */
  | { readonly kind: 'hidden'; readonly seq: number; readonly level: number; readonly hash: string }
  /** A checkpoint for all lines before it. Only the last one of the file has `kept`, the number of checkpoints before it. */
  | { readonly kind: 'checkpoint'; readonly text: string; readonly kept: number | null };

export const printLine = (line: ExportLine): string => {
  switch (line.kind) {
    case 'event':
      return `{"event":${line.leaf},"leafHash":"${line.leafHash}"}`;
    case 'hidden':
      return `{"hash":"${line.hash}","leaves":${2 ** line.level},"seq":${line.seq}}`;
    case 'checkpoint': {
      const last = line.kept === null ? '' : `,"kept":${line.kept},"last":true`;
      return `{"checkpoint":${JSON.stringify(line.text)}${last}}`;
    }
  }
};

const NUMBER = '(0|[1-9][0-9]{0,14})';
const HASH = '([A-Za-z0-9+/]{43}=)';
const EVENT = new RegExp(`^\\{"event":(\\{.*,"seq":${NUMBER}\\}),"leafHash":"${HASH}"\\}$`, 's');
const HIDDEN = new RegExp(`^\\{"hash":"${HASH}","leaves":${NUMBER},"seq":${NUMBER}\\}$`);
const CHECKPOINT = new RegExp(`^\\{"checkpoint":("(?:[^"\\\\]|\\\\.)*")(?:,"kept":${NUMBER},"last":true)?\\}$`);

/** @returns the line, or null if `printLine` would not write it like this */
export const readLine = (text: string): ExportLine | null => {
  const line = readEvent(text) ?? readHidden(text) ?? readCheckpointLine(text);
  return line !== null && printLine(line) === text ? line : null;
};

const readEvent = (text: string): ExportLine | null => {
  const [, leaf = '', seq, leafHash = ''] = EVENT.exec(text) ?? [];
  return seq === undefined || parseJson(leaf) === undefined
    ? null
    : { kind: 'event', seq: Number(seq), leaf, leafHash };
};

const readHidden = (text: string): ExportLine | null => {
  const [, hash = '', leaves = '', seq] = HIDDEN.exec(text) ?? [];
  const level = Math.log2(Number(leaves));
  return seq === undefined || !Number.isInteger(level) ? null : { kind: 'hidden', seq: Number(seq), level, hash };
};

const readCheckpointLine = (text: string): ExportLine | null => {
  const [, note, kept] = CHECKPOINT.exec(text) ?? [];
  const read = note === undefined ? undefined : parseJson(note);
  return typeof read === 'string'
    ? { kind: 'checkpoint', text: read, kept: kept === undefined ? null : Number(kept) }
    : null;
};
