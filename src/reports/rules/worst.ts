/** A list may grow to this multiple of its limit before it is cut back. */
export const SLACK = 1.25;

/** Collects the items with the highest rank in bounded memory, and counts all. */
export class Worst<T> {
  count = 0;
  private collected: T[] = [];
  private readonly most: number;
  private readonly rankOf: (item: T) => number;

  constructor(most: number, rankOf: (item: T) => number) {
    this.most = most;
    this.rankOf = rankOf;
  }

  add(item: T): void {
    this.count += 1;
    this.collected.push(item);
    if (this.collected.length > SLACK * this.most) this.collected = this.items();
  }

  /** @returns the worst first */
  items(): T[] {
    return this.collected.toSorted((a, b) => this.rankOf(b) - this.rankOf(a)).slice(0, this.most);
  }
}
