import { SITE_CLUSTER_NAME } from '../../lab/plan.ts';
import type { Arbiter } from './arbiter.ts';
import { ringOf } from './corosync.ts';
import { Node } from './node.ts';
import type { World } from './world.ts';

export interface SiteSettings {
  readonly name: string;
  /** The others are behind NAT, and call in. */
  readonly isDirect: boolean;
  readonly usesSecondArbiter: boolean;
  /** Set up with the stock tools, as in the recordings. A start of corosync then does not start the device. */
  readonly isStock?: boolean;
}

/** Two nodes, the link between them, and their line to the outside. */
export class Site {
  readonly name: string;
  readonly isDirect: boolean;
  readonly isStock: boolean;
  /** Umpire's own. */
  readonly server: Arbiter;
  readonly arbiter: Arbiter;
  /** Of its qnetd. */
  readonly port: number;
  readonly nodes: readonly [Node, Node];
  hasLine = true;
  hasLink = true;
  readonly #number: number;
  #addressChanges = 0;
  #joinsAt: number | null = null;

  constructor(world: World, number: number, { name, isDirect, usesSecondArbiter, isStock = false }: SiteSettings) {
    this.name = name;
    this.isDirect = isDirect;
    this.isStock = isStock;
    this.#number = number;
    this.server = world.arbiter;
    this.arbiter = usesSecondArbiter ? world.spareArbiter : world.arbiter;
    this.port = this.arbiter.addQnetd(isStock);
    const nodeOf = (id: number): Node =>
      new Node(world.seed, this, id, isDirect ? `10.77.${number}.${id}` : `192.168.1.1${id}`);
    this.nodes = [nodeOf(1), nodeOf(2)];
  }

  /** Behind NAT all clusters have the same name, as in the lab. */
  get clusterName(): string {
    return this.isDirect || this.isStock ? this.name : SITE_CLUSTER_NAME;
  }

  get routerAddress(): string {
    return `10.78.${this.#number}.${1 + (this.#addressChanges % 250)}`;
  }

  get areNodesLinked(): boolean {
    return this.hasLink && this.nodes[0].isPlugged && this.nodes[1].isPlugged;
  }

  changeAddress(): Promise<void> {
    this.#addressChanges += 1;
    return Promise.resolve();
  }

  /** What the nodes notice and send. */
  step(): void {
    this.#joinNodes();
    for (const node of this.nodes) {
      node.corosync?.watchPeer();
      node.supervise();
      node.device?.step();
      node.tunnel?.step();
    }
  }

  /** What follows from the answers of qnetd. */
  countVotes(): void {
    for (const node of this.nodes) {
      node.corosync?.countVotes();
      node.noteChange();
    }
  }

  #joinNodes(): void {
    const [one, two] = this.nodes;
    if (!this.areNodesLinked || one.corosync?.peer !== null || two.corosync?.peer !== null) {
      this.#joinsAt = null;
      return;
    }
    this.#joinsAt ??= Date.now() + one.between(1.5, 2.5);
    if (Date.now() < this.#joinsAt) return;
    const ring = ringOf(this.nodes);
    one.corosync.peer = two.corosync;
    two.corosync.peer = one.corosync;
    for (const node of this.nodes) node.corosync?.form(ring, `Members joined: ${node.peer.id}`);
  }
}
