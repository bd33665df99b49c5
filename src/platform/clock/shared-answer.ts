/** In a smaller fleet an answer is cheap enough to be read for each caller. */
const LARGE_FLEET = 2_000;

/** Lets callers who ask at about the same time share one answer about a large fleet, so that its cost does not grow with open pages. */
export class SharedAnswer<Answer> {
  private recent: { readonly answer: Promise<Answer>; readonly until: number } | null = null;
  private isLarge = false;
  private readonly forMs: number;
  private readonly clustersIn: (answer: Answer) => number;

  constructor(forMs: number, clustersIn: (answer: Answer) => number) {
    this.forMs = forMs;
    this.clustersIn = clustersIn;
  }

  async of(read: () => Promise<Answer>): Promise<Answer> {
    const now = performance.now();
    if (!this.isLarge || !this.recent || now >= this.recent.until)
      this.recent = { answer: read(), until: now + this.forMs };
    const answer = await this.recent.answer;
    this.isLarge = this.clustersIn(answer) >= LARGE_FLEET;
    return answer;
  }
}
