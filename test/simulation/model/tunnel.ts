import { Attempt } from './attempt.ts';
import type { Node } from './node.ts';

const CONNECT_TIMEOUT_MS = 20_000;

/** One call of a node, as Umpire knows it. It stays open for a while after the node has vanished. */
export interface Call {
  readonly address: string;
  isOpen: boolean;
}

/** The unit with which a node behind NAT calls Umpire. No recording has its times: they are those of its keep-alives. */
export class Tunnel {
  /** The latest. */
  call: Call | null = null;
  isStopped = false;
  readonly #node: Node;
  readonly #restartMs: number;
  #attempt = new Attempt(0);
  #isUp = false;
  #serverGivesUpAt: number | null = null;
  #nodeGivesUpAt: number | null = null;

  constructor(node: Node) {
    this.#node = node;
    this.#restartMs = node.between(3, 9);
  }

  /** Whether both ends know the call, and packets pass between them. */
  get isAlive(): boolean {
    const isKnown = this.#isUp && this.call?.isOpen === true;
    return isKnown && this.#reachesServer && this.call?.address === this.#node.outsideAddress;
  }

  start(): void {
    this.isStopped = false;
    this.#callAgain(this.#node.between(0.2, 1));
  }

  stop(): void {
    this.isStopped = true;
    if (this.isAlive) this.#hangUp();
    this.vanish();
  }

  vanish(): void {
    this.#callAgain(Infinity);
  }

  step(): void {
    if (this.isAlive) {
      this.#serverGivesUpAt = null;
      this.#nodeGivesUpAt = null;
      if (!this.#node.site.server.runsUmpire) this.#hangUp();
      return;
    }
    if (this.call?.isOpen) this.#missNode();
    if (this.#isUp) this.#missServer();
    else this.#dial();
  }

  get #reachesServer(): boolean {
    return this.#node.reaches(this.#node.site.server);
  }

  #missNode(): void {
    this.#serverGivesUpAt ??= Date.now() + this.#node.between(30, 45);
    if (Date.now() >= this.#serverGivesUpAt || !this.#node.site.server.runsUmpire) this.#hangUp();
  }

  /** From a new address, its next keep-alive is reset. Without a line, three of them must fail. */
  #missServer(): void {
    const node = this.#node;
    this.#nodeGivesUpAt ??= Date.now() + (this.#reachesServer ? node.between(0, 10) : node.between(20, 30));
    const hearsHangUp = this.#reachesServer && !this.call?.isOpen;
    if (hearsHangUp || Date.now() >= this.#nodeGivesUpAt) this.#callAgain(this.#restartMs);
  }

  #dial(): void {
    const isHeard = this.#attempt.sendsSyn() && this.#reachesServer;
    if (isHeard && this.#node.site.server.runsUmpire) {
      this.#hangUp();
      this.call = { address: this.#node.outsideAddress, isOpen: true };
      this.#isUp = true;
    } else if (isHeard || this.#attempt.lastedMs >= CONNECT_TIMEOUT_MS) this.#callAgain(this.#restartMs);
  }

  #hangUp(): void {
    if (this.call) this.call.isOpen = false;
    this.#serverGivesUpAt = null;
  }

  #callAgain(inMs: number): void {
    this.#isUp = false;
    this.#nodeGivesUpAt = null;
    this.#attempt = new Attempt(inMs);
  }
}
