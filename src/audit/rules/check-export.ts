import { LogCheck, type Bad, type LogCheckOptions } from './check-log.ts';
import { readLine, type ExportLine } from './export-line.ts';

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

/** Verifies an export line by line, up to the first error. */
class ExportCheck {
  private readonly log: LogCheck;
  private line = 0;
  private shown = 0;
  private checkpoints = 0;
  private isOver = false;

  constructor(options: LogCheckOptions) {
    this.log = new LogCheck(options);
  }

  /** @param text the next line without its line end; null for invalid UTF-8 @returns the verdict if the line is bad, otherwise null */
  next(text: string | null): ExportVerdict | null {
    this.line += 1;
    const line = text === null ? null : readLine(text);
    if (this.isOver) return this.refuse(this.log.nextIsBad('there are more lines after the last checkpoint'));
    if (line === null) return this.refuse(this.log.nextIsBad('the line is not part of an export'));
    const bad = this.take(line);
    return bad === null ? null : this.refuse(bad);
  }

  /** @param isWhole whether the last line had a line end */
  end(isWhole: boolean): ExportVerdict {
    this.line += 1;
    const bad =
      this.isOver && isWhole ? this.log.end() : this.log.nextIsBad('the export ends before its last checkpoint');
    if (bad !== null) return this.refuse(bad);
    const { size, rootHash, skipped } = this.log;
    return { ok: true, verified: { size, rootHash, shown: this.shown, checkpoints: this.checkpoints, skipped } };
  }

  private take(line: ExportLine): Bad | null {
    switch (line.kind) {
      case 'event':
        this.shown += 1;
        return this.log.event(line.seq, line.leaf, line.leafHash);
      case 'hidden':
        return this.log.hidden(line.seq, line.level, line.hash);
      case 'checkpoint': {
        if (line.kept !== null && line.kept !== this.checkpoints)
          return this.log.nextIsBad(
            `there should be ${line.kept} checkpoints before the last one, but there are ${this.checkpoints}`,
          );
        this.checkpoints += 1;
        this.isOver = line.kept !== null;
        return this.log.checkpoint(line.text);
      }
    }
  }

  private refuse(bad: Bad): ExportVerdict {
    return { ok: false, line: this.line, bad };
  }
}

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

/** Verifies an export, a line at a time. */
export const verifyExport = async (
  chunks: AsyncIterable<Uint8Array>,
  options: LogCheckOptions,
): Promise<ExportVerdict> => {
  const check = new ExportCheck(options);
  let rest: Uint8Array = new Uint8Array();
  for await (const chunk of chunks) {
    rest = joined(rest, chunk);
    for (let end = rest.indexOf(NEWLINE); end >= 0; end = rest.indexOf(NEWLINE)) {
      const verdict = check.next(decoded(rest.subarray(0, end)));
      if (verdict) return verdict;
      rest = rest.subarray(end + 1);
    }
  }
  return check.end(rest.length === 0);
};
