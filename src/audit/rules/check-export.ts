import { LogCheck, type Bad, type LogCheckOptions } from './check-log.ts';
import { readLine, type ExportLine } from './export-line.ts';

export interface Verified {
  readonly size: number;
  readonly shown: number;
  readonly checkpoints: number;
  /** Known checkpoints that could not be compared, because the export hides the entries around them. */
  readonly skipped: number;
}

export type ExportVerdict =
  | { readonly ok: true; readonly verified: Verified }
  | { readonly ok: false; readonly line: number; readonly bad: Bad };

/** Verifies an export line by line, up to the first error. */
export class ExportCheck {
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
    const { size, skipped } = this.log;
    return { ok: true, verified: { size, shown: this.shown, checkpoints: this.checkpoints, skipped } };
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
