import type { Node } from './node.ts';

const PATIENCE_MS = 300_000;
const HEAD_START_MS = 30_000;

/** How the supervisor of a node keeps its device off after a boot (boot-wait.sh). `test/e2e/boot-wait.spec.ts` shows the real one. */
export class BootWait {
  readonly #node: Node;
  readonly #deadline: number;
  #answersSince: number | null = null;

  /** @param ranLast whether the node last had quorum without its peer */
  constructor(node: Node, ranLast: boolean) {
    this.#node = node;
    this.#deadline = Date.now() + (ranLast ? 0 : PATIENCE_MS);
  }

  get letsDeviceRun(): boolean {
    return this.#answersSince !== null && Date.now() - this.#answersSince >= HEAD_START_MS;
  }

  /** What `device_wait` prints while the device is off. */
  get reason(): string {
    const leftMs = this.#deadline - Date.now();
    return leftMs > 0 ? `nodes ${Math.ceil(leftMs / 60_000)}` : 'arbiter';
  }

  step(): void {
    const { arbiter, port } = this.#node.site;
    const answers = this.#node.reaches(arbiter) && typeof arbiter.qnetds.get(port)?.since === 'number';
    const isDue = Date.now() >= this.#deadline - HEAD_START_MS;
    this.#answersSince = answers && isDue ? (this.#answersSince ?? Date.now()) : null;
  }
}
