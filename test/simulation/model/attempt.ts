/** When Linux repeats a SYN that gets no answer, with its default `tcp_syn_linear_timeouts`. */
const SYNS_AT_MS = [0, 1_000, 2_000, 3_000, 4_000, 5_000, 7_000, 11_000, 19_000];
/** With the handshake that follows. */
const ANSWER_MS = 150;

/** An attempt to open a TCP connection, which may begin in the future. */
export class Attempt {
  readonly #beginsAt: number;
  #syns = 0;

  constructor(inMs: number) {
    this.#beginsAt = Date.now() + inMs;
  }

  /** Negative before it begins. */
  get lastedMs(): number {
    return Date.now() - this.#beginsAt;
  }

  /** True once for each SYN, when its answer would be there. A line that returns between two of them is not noticed. */
  sendsSyn(): boolean {
    const isDue = this.lastedMs >= (SYNS_AT_MS[this.#syns] ?? Infinity) + ANSWER_MS;
    if (isDue) this.#syns += 1;
    return isDue;
  }
}
