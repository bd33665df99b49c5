const SHOWN_LINES = 10;

/** What the user is told about single rows, collected so that each thing is said once. */
export class Remarks {
  private readonly lines = new Map<string, Set<number>>();

  constructor(private readonly unit: string) {}

  add(line: number, remark: string): void {
    this.lines.getOrInsert(remark, new Set()).add(line);
  }

  get sentences(): string[] {
    return [...this.lines].map(([remark, lines]) => {
      const more = lines.size > SHOWN_LINES ? ` and ${lines.size - SHOWN_LINES} more` : '';
      return `${this.unit}${lines.size > 1 ? 's' : ''} ${[...lines].slice(0, SHOWN_LINES).join(', ')}${more}: ${remark}`;
    });
  }
}

/** Adds a remark about the row that is being read. */
export type Remark = (remark: string) => void;
