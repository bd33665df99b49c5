import { LogCheck, type Bad, type LogCheckOptions } from './check-log.ts';
import { readLine } from './export-line.ts';

export interface Verified {
  readonly size: number;
  /** The root hash of the whole log, in base64. */
  readonly rootHash: string;
  readonly shown: number;
  readonly checkpoints: number;
  /** Known checkpoints that could not be compared, because the export hides the entries around them. */
  readonly skipped: number;
}

export type ExportVerdict =
  | { readonly ok: true; readonly verified: Verified }
  | { readonly ok: false; readonly line: number; readonly bad: Bad };

const NEWLINE = 10;

const joined = (first: Uint8Array, second: Uint8Array): Uint8Array => {
  const bytes = new Uint8Array(first.length + second.length);
  bytes.set(first);
  bytes.set(second, first.length);
  return bytes;
};

/** Invalid UTF-8 must not be replaced by U+FFFD. */
const STRICT_UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** @returns null for invalid UTF-8 */
const decoded = (bytes: Uint8Array): string | null => {
  try {
    return STRICT_UTF8.decode(bytes);
  } catch {
    return null;
  }
};

/** Verifies an export line by line, up to the first error. */
export const verifyExport = async (
  chunks: AsyncIterable<Uint8Array>,
  options: LogCheckOptions,
): Promise<ExportVerdict> => {
  const log = new LogCheck(options);
  let shown = 0;
  let checkpoints = 0;
  let isOver = false;

  /** @param text a line without its line end; null for invalid UTF-8 */
  const check = (text: string | null): Bad | null => {
    if (isOver) return log.nextIsBad('there are more lines after the last checkpoint');
    const line = text === null ? null : readLine(text);
    if (line === null) return log.nextIsBad('the line is not part of an export');
    if (line.kind === 'hidden') return log.hidden(line.seq, line.level, line.hash);
    if (line.kind === 'event') {
      shown += 1;
      return log.event(line.seq, line.leaf, line.leafHash);
    }
    if (line.kept !== null && line.kept !== checkpoints)
      return log.nextIsBad(
        `there should be ${line.kept} checkpoints before the last one, but there are ${checkpoints}`,
      );
    checkpoints += 1;
    isOver = line.kept !== null;
    return log.checkpoint(line.text);
  };

  let line = 1;
  let rest: Uint8Array = new Uint8Array();
  for await (const chunk of chunks) {
    rest = joined(rest, chunk);
    for (let end = rest.indexOf(NEWLINE); end >= 0; end = rest.indexOf(NEWLINE)) {
      const bad = check(decoded(rest.subarray(0, end)));
      if (bad) return { ok: false, line, bad };
      line += 1;
      rest = rest.subarray(end + 1);
    }
  }
  const bad = isOver && rest.length === 0 ? log.end() : log.nextIsBad('the export ends before its last checkpoint');
  if (bad) return { ok: false, line, bad };
  return { ok: true, verified: { size: log.size, rootHash: log.rootHash, shown, checkpoints, skipped: log.skipped } };
};
