import type { Node } from './node.ts';

const TOKEN_MS = 3_000;
const CONSENSUS_MS = 3_600;
/** From the vote of the last device until votequorum shows the new ring. */
const SYNC_MS = 250;
const QUORUM = 2;

export interface Ring {
  readonly id: string;
  readonly number: number;
  readonly members: readonly number[];
}

/** The first member names a ring. Its number is that of the members' last one and 4, or 5 after a start. */
export const ringOf = (members: readonly [Node, ...Node[]], step = 4): Ring => {
  const number = Math.max(...members.map(({ ringNumber }) => ringNumber)) + step;
  return {
    id: `${members[0].id}.${number.toString(16)}`,
    number,
    members: members.map(({ id }) => id),
  };
};

/** A running corosync with votequorum, in a cluster of two. */
export class Corosync {
  readonly since = Date.now();
  /** What totem has formed. */
  ring: Ring;
  /** What votequorum shows. It stays behind while corosync waits for the devices. */
  shown: Ring;
  isQuorate = false;
  /** The other member of its ring. */
  peer: Corosync | null = null;
  /** Those of the peer's device, as last heard. */
  peerFlags = 'NR';
  hasMetPeer = false;
  hasSaidGoodbye = false;
  readonly #node: Node;
  #waitsUntil = 0;
  #silentSince: number | null = null;
  #hasLostToken = false;

  constructor(node: Node) {
    this.#node = node;
    this.ring = ringOf([node], 5);
    this.shown = this.ring;
    this.form(this.ring, `Members joined: ${node.id}`);
    this.#logSynchronised();
  }

  /** It does not count the device at first. */
  get expectedVotes(): number {
    const isNew = Date.now() - this.since < 3_000 && !this.hasMetPeer;
    return isNew && !this.isQuorate ? 2 : 3;
  }

  /** Unlike the list of members, it follows a new ring at once. */
  get totalVotes(): number {
    return this.ring.members.length + (this.#node.device?.casts ? 1 : 0);
  }

  form(ring: Ring, change: string): void {
    const node = this.#node;
    this.ring = ring;
    node.ringNumber = ring.number;
    // A device without a connection answers only with its next poll.
    this.#waitsUntil = Date.now() + node.between(0, 5);
    this.#silentSince = null;
    this.#hasLostToken = false;
    node.boot.log(`ring ${ring.id}`);
    node.boot.membershipLog.push(`[TOTEM ] A new membership (${ring.id}) was formed. ${change}`);
  }

  sayGoodbye(): void {
    this.hasSaidGoodbye = this.#node.site.areNodesLinked;
    this.#logGoodbyeOf(this.#node);
  }

  stopWaiting(): void {
    this.#waitsUntil = 0;
  }

  watchPeer(): void {
    const { peer } = this;
    if (peer === null) return;
    const { site, peer: other, boot } = this.#node;
    // Once the token is lost, a new ring is formed in any case.
    if (other.corosync === peer && peer.peer === this && site.areNodesLinked && !this.#hasLostToken) {
      this.#silentSince = null;
      this.peerFlags = other.deviceFlags;
      return;
    }
    if (peer.hasSaidGoodbye) {
      this.#logGoodbyeOf(other);
      return this.#goOnAlone();
    }
    this.#silentSince ??= Date.now();
    const silentMs = Date.now() - this.#silentSince;
    if (silentMs >= TOKEN_MS && !this.#hasLostToken) {
      this.#hasLostToken = true;
      boot.log(`silence ${TOKEN_MS}`);
    }
    if (silentMs < TOKEN_MS + CONSENSUS_MS) return;
    this.#goOnAlone();
    boot.membershipLog.push(`[TOTEM ] Failed to receive the leave message. failed: ${other.id}`);
  }

  /** While it waits for a device, it keeps the quorum that it had. */
  countVotes(): void {
    const isNewRing = this.shown !== this.ring;
    const hasHeardAll = this.#hasHeardDevice && (this.peer === null || this.peer.#hasHeardDevice);
    if (isNewRing && !hasHeardAll) return;
    this.shown = this.ring;
    this.hasMetPeer ||= this.peer !== null;
    const wasQuorate = this.isQuorate;
    this.isQuorate = this.totalVotes >= QUORUM;
    if (this.isQuorate !== wasQuorate) this.#node.boot.log(this.isQuorate ? 'quorate' : 'inquorate');
    if (isNewRing) this.#logSynchronised();
    else if (this.isQuorate !== wasQuorate) this.#logMembers();
  }

  get #hasHeardDevice(): boolean {
    const { device } = this.#node;
    if (device === null) return true;
    if (device.client === null) return Date.now() >= this.#waitsUntil;
    return !device.isWaiting && Date.now() >= device.client.answerAt + SYNC_MS;
  }

  #goOnAlone(): void {
    this.peer = null;
    this.form(ringOf([this.#node]), `Members left: ${this.#node.peer.id}`);
  }

  #logGoodbyeOf({ id }: Node): void {
    this.#node.boot.membershipLog.push(`[CFG   ] Node ${id} was shut down by sysadmin`);
  }

  #logMembers(): void {
    this.#node.boot.log(`members ${this.shown.members.join(' ')}`);
  }

  #logSynchronised(): void {
    this.#logMembers();
    this.#node.boot.membershipLog.push('[MAIN  ] Completed service synchronization, ready to provide service.');
  }
}
