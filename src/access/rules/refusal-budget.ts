export const REFUSALS_PER_OWNER = 30;
export const REFUSALS_PER_SENDER = 10;

/** Decides which refusals get an audit event of their own until it is renewed, and counts the others. */
export class RefusalBudget {
  /** Counted, but not in the log yet. */
  unrecorded = 0;
  readonly customerId: string | null;
  private admitted: { readonly sender: string; readonly what: string }[] = [];
  private leftOut = 0;

  constructor(customerId: string | null) {
    this.customerId = customerId;
  }

  /** At 10, 100, 1000 and so on, so that a flood shows at once, and a crash cannot hide it. */
  get isCountDue(): boolean {
    return /^10+$/.test(String(this.leftOut));
  }

  /** @param what is the same for a repetition, which is only counted */
  admits(sender: string, what: string): boolean {
    const own = this.admitted.filter((one) => one.sender === sender);
    const hasRoom = this.admitted.length < REFUSALS_PER_OWNER && own.length < REFUSALS_PER_SENDER;
    if (hasRoom && !own.some((one) => one.what === what)) {
      this.admitted.push({ sender, what });
      return true;
    }
    this.leftOut += 1;
    this.unrecorded += 1;
    return false;
  }

  renew(): void {
    this.admitted = [];
    this.leftOut = 0;
  }
}
