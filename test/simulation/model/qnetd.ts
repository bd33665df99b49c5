import type { Ring } from './corosync.ts';
import type { Node } from './node.ts';

export const HEARTBEAT_MS = 8_000;
/** qnetd drops a client that has been silent for one and a half heartbeats. */
const DEAD_PEER_MS = 12_000;
const HANDSHAKE_MS = 200;

/** A connection as qnetd knows it. It outlives a device that has vanished. */
export class Client {
  readonly node: Node;
  readonly qnetd: Qnetd;
  readonly since = Date.now();
  readonly address: string;
  readonly port: number;
  ring: Ring;
  hasVote = false;
  /** The last ring for which the device has got its vote. */
  answered: Ring | null = null;
  /** When it gets the answer about its ring, or has got it. */
  answerAt: number;
  #heardAt = Date.now();

  constructor(node: Node, qnetd: Qnetd, ring: Ring) {
    this.node = node;
    this.qnetd = qnetd;
    this.ring = ring;
    this.answerAt = Date.now() + node.between(0, 0.3);
    this.address = node.outsideAddress;
    this.port = 32_768 + Math.floor(node.chance() * 28_000);
  }

  /** Whether both ends know the connection, and packets pass between them. */
  get isAlive(): boolean {
    const { node, qnetd } = this;
    const isKnown = node.device?.client === this && qnetd.clients.has(this);
    return isKnown && node.reaches(node.site.arbiter) && this.address === node.outsideAddress;
  }

  /** The last one that came through. */
  get heartbeatAt(): number {
    return this.#heardAt - ((this.#heardAt - this.since) % HEARTBEAT_MS);
  }

  answer(): void {
    if (this.answered !== this.ring) this.answerAt = Date.now();
    this.answered = this.ring;
    this.node.device?.cast(this.hasVote);
  }

  report(ring: Ring): void {
    if (ring !== this.ring) this.answerAt = Date.now() + this.node.between(0, 0.3);
    this.ring = ring;
    this.#heardAt = Date.now();
  }
}

/** Whether one counts the other as a member, although that has reported another ring. */
const disagree = (one: Client, other: Client): boolean =>
  one.ring.members.includes(other.node.id) && one.ring.id !== other.ring.id;

/** A corosync-qnetd with ffsplit, for one cluster. */
export class Qnetd {
  readonly port: number;
  readonly clients = new Set<Client>();
  /** null while it does not run. */
  since: number | null = null;
  #refusesUntil = 0;

  constructor(port: number) {
    this.port = port;
  }

  /** One that it is just refusing counts too. */
  get connections(): number {
    return this.clients.size + (Date.now() < this.#refusesUntil ? 1 : 0);
  }

  start(): void {
    this.since ??= Date.now();
  }

  /** It tells the devices that can hear it. */
  stop(): void {
    for (const client of this.clients) if (client.isAlive) client.node.device?.disconnect();
    this.vanish();
  }

  vanish(): void {
    this.since = null;
    this.clients.clear();
  }

  /** @returns null if it still lists that node */
  accept(node: Node, ring: Ring): Client | null {
    if ([...this.clients].some((client) => client.node === node)) {
      this.#refusesUntil = Date.now() + HANDSHAKE_MS;
      return null;
    }
    const client = new Client(node, this, ring);
    this.clients.add(client);
    return client;
  }

  step(): void {
    for (const client of this.clients) if (Date.now() >= client.heartbeatAt + DEAD_PEER_MS) this.clients.delete(client);
    this.#vote();
  }

  /** ffsplit answers only when its clients agree. The vote stays where it is, or else goes to the lowest id. */
  #vote(): void {
    const clients = [...this.clients];
    if (clients.some((one) => clients.some((other) => disagree(one, other)))) return;
    const [winner] = clients.toSorted((a, b) => Number(b.hasVote) - Number(a.hasVote) || a.node.id - b.node.id);
    for (const client of clients) {
      client.hasVote = client.ring.id === winner?.ring.id;
      if (client.isAlive && Date.now() >= client.answerAt) client.answer();
    }
  }
}
