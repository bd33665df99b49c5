import type { Told } from './accounts.ts';

/* A site of two nodes that logs as the real ones in `test/fixtures/journals` do. Unlike there, each boot counts from zero. */

interface Boot {
  readonly id: string;
  readonly start: number;
  readonly lines: string[];
  last: number;
  wasShutDown: boolean;
}

/** An event as it really was. */
export interface Truth {
  readonly what: string;
  readonly from: number;
  readonly to: number;
}

const BOOTING = 20;

class ModelNode {
  readonly boots: Boot[] = [];

  constructor(
    readonly id: number,
    private readonly clockError: number,
  ) {
    this.boot(-1_000_000);
  }

  private get present(): Boot {
    return this.boots.at(-1) as Boot;
  }

  log(at: number, ...lines: readonly string[]): void {
    const boot = this.present;
    boot.lines.unshift(...lines.map((line) => `${(at - boot.start).toFixed(3)} ${line}`).toReversed());
    boot.last = Math.max(boot.last, at);
  }

  boot(start: number): void {
    const id = `${this.id}${this.boots.length}`.padEnd(32, 'a');
    this.boots.push({ id, start, lines: [], last: start + 1, wasShutDown: false });
  }

  /** corosync runs from then on, alone at first. */
  start(at: number, ring: string): void {
    this.boot(at - BOOTING);
    this.log(at, `ring ${ring}`, `members ${this.id}`, 'device_start');
  }

  shutDown(at: number): void {
    this.log(at, 'device_stop', 'stop');
    this.present.wasShutDown = true;
  }

  told(ring: string): Told {
    const journal = this.boots.map(({ id, start, lines, last, wasShutDown }) => {
      const times = [start + 1, last].map(
        (at) => `${(at - start).toFixed(3)} ${(1.8e9 + at + this.clockError).toFixed(3)}`,
      );
      return [`boot ${id} ${times.join(' ')}`, ...(wasShutDown ? ['shutdown'] : []), ...lines, 'complete\n'].join('\n');
    });
    const seen = [this.boots[0] as Boot, this.present].map(({ id, start }) => [id, start]);
    return { journal: journal.join(''), seen: Object.fromEntries(seen), ring };
  }
}

export class ModelSite {
  readonly nodes: readonly [ModelNode, ModelNode];
  readonly truth: Truth[] = [];
  private sequence = 9;

  constructor(clockErrors: readonly [number, number] = [0, 0]) {
    this.nodes = [new ModelNode(1, clockErrors[0]), new ModelNode(2, clockErrors[1])];
  }

  get told(): Told[] {
    return this.nodes.map((node) => node.told(`1.${this.sequence.toString(16)}`));
  }

  lineAway(from: number, to: number): void {
    for (const node of this.nodes) node.log(to - 3, `unconnected ${(to - 3 - from) * 1000}`);
    this.truth.push({ what: 'no_vote', from, to });
  }

  switchRestarts(from: number, to: number): void {
    for (const node of this.nodes) {
      // corosync names the members only when the device has given up waiting for the arbiter.
      node.log(from - 9, 'silence 3000');
      node.log(from - 5.4, `ring ${this.nextRing()}`);
      node.log(from, 'inquorate', `members ${node.id}`);
    }
    this.join(to);
    this.lineAway(from, to);
    this.truth.push({ what: 'no_quorum', from, to });
  }

  crash(from: number, to: number, index: number): void {
    this.misses(this.peerOf(index), from);
    this.returns(index, from, to, 'crashed, saved');
  }

  reboot(from: number, to: number, index: number): void {
    this.nodes[index]?.shutDown(from);
    this.peerOf(index).log(from, `ring ${this.nextRing()}`, `members ${this.peerOf(index).id}`);
    this.returns(index, from, to, 'shut_down, saved');
  }

  /** The node with this index returns 25 s before the other. */
  powerCut(from: number, to: number, index: number, cause = 'crashed'): void {
    const first = this.nodes[index] as ModelNode;
    first.start(to - 25, this.nextRing());
    first.log(to - 25, 'quorate');
    this.truth.push({ what: 'no_quorum', from, to: to - 25 }, { what: `pve-${first.id} ${cause}`, from, to: to - 25 });
    this.returns(1 - index, from, to, cause);
  }

  upsShutdown(from: number, to: number, index: number): void {
    for (const node of this.nodes) node.shutDown(from);
    this.powerCut(from, to, index, 'shut_down');
  }

  diesWhileOffline(from: number, to: number, index: number): void {
    const [died, online, peer] = [from + 15, to - 25, this.peerOf(index)];
    this.nodes[index]?.log(died - 2, 'unconnected 13000');
    this.misses(peer, died);
    peer.log(died + 7, 'inquorate');
    peer.log(online - 3, `unconnected ${(online - 3 - from) * 1000}`);
    peer.log(online, 'quorate');
    this.truth.push({ what: 'no_vote', from, to: online }, { what: 'no_quorum', from: died + 7, to: online });
    this.returns(index, died, to, 'crashed');
  }

  private peerOf(index: number): ModelNode {
    return this.nodes[1 - index] as ModelNode;
  }

  private nextRing(): string {
    this.sequence += 4;
    return `1.${this.sequence.toString(16)}`;
  }

  private misses(node: ModelNode, at: number): void {
    node.log(at + 3, 'silence 3000');
    node.log(at + 6.6, `ring ${this.nextRing()}`, `members ${node.id}`);
  }

  private returns(index: number, from: number, to: number, how: string): void {
    this.nodes[index]?.start(to - 2, this.nextRing());
    this.join(to);
    this.truth.push({ what: `pve-${index + 1} ${how}`, from, to });
  }

  private join(at: number): void {
    const ring = this.nextRing();
    for (const node of this.nodes) node.log(at, `ring ${ring}`, 'quorate', 'members 1 2');
  }
}
