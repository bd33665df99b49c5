/** A shared/exclusive lock: a fault that strikes the whole lab waits for all other work to end, and blocks it in turn. */
export class Passage {
  #inside = 0;
  #aloneWaiting = 0;
  #isAlone = false;
  #waiting: (() => void)[] = [];

  async together<T>(work: () => Promise<T>): Promise<T> {
    await this.#enter(
      () => !this.#isAlone && this.#aloneWaiting === 0,
      () => (this.#inside += 1),
    );
    try {
      return await work();
    } finally {
      this.#inside -= 1;
      this.#wake();
    }
  }

  async alone<T>(work: () => Promise<T>): Promise<T> {
    this.#aloneWaiting += 1;
    await this.#enter(
      () => !this.#isAlone && this.#inside === 0,
      () => (this.#isAlone = true),
    );
    this.#aloneWaiting -= 1;
    try {
      return await work();
    } finally {
      this.#isAlone = false;
      this.#wake();
    }
  }

  /** Check and enter in one step, so that nothing can get in between. */
  async #enter(isOpen: () => boolean, enter: () => unknown): Promise<void> {
    while (!isOpen()) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    enter();
  }

  #wake(): void {
    for (const go of this.#waiting.splice(0)) go();
  }
}
