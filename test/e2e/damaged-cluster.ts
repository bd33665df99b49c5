import { vi } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';

/** What `corosync-quorumtool` prints on one node. */
export interface Counted {
  readonly nodeId: number;
  readonly partition: readonly number[];
  readonly votes: number;
  readonly quorate: boolean;
}

const SETTLING = { timeout: 150_000, interval: 2_000 };

const numbersIn = (text = ''): number[] => (text.match(/\d+/g) ?? []).map(Number).toSorted((a, b) => a - b);

/** A cluster of the lab that a test breaks step by step. It reads the daemons without any code of the service. */
export class DamagedCluster {
  readonly name: string;
  readonly #lab: Lab;
  readonly #ids: readonly number[];
  readonly #off = new Set<number>();
  readonly #withoutDevice = new Set<number>();
  readonly #cutFromArbiter = new Set<number>();
  #side: readonly number[] = [];
  #isArbiterOff = false;

  constructor(lab: Lab, name: string) {
    this.name = name;
    this.#lab = lab;
    this.#ids = lab.cluster(name).nodes.map((_, index) => index + 1);
  }

  get running(): number[] {
    return this.#ids.filter((id) => !this.#off.has(id));
  }

  namesOf(ids: readonly number[]): string[] {
    return ids.map((id) => `${this.name}-${id}`);
  }

  async powerOff(id: number): Promise<void> {
    this.#off.add(id);
    await this.#host(id).powerOff();
  }

  async stopDevice(id: number): Promise<void> {
    this.#withoutDevice.add(id);
    await this.#host(id).run('systemctl stop corosync-qdevice');
  }

  async cutFromArbiter(ids: readonly number[] = this.#ids): Promise<void> {
    for (const id of ids) this.#cutFromArbiter.add(id);
    await this.#lab.partition(this.namesOf(ids), ['arbiter']);
  }

  /** Separates these nodes from the others. */
  async split(side: readonly number[]): Promise<void> {
    this.#side = side;
    await this.#lab.partition(this.namesOf(side), this.namesOf(this.#otherSide));
  }

  /** All clusters share the arbiter, so the test itself switches it off. */
  noteArbiterOff(): void {
    this.#isArbiterOff = true;
  }

  async repair(): Promise<void> {
    if (this.#side.length > 0) await this.#lab.rejoin(this.namesOf(this.#side), this.namesOf(this.#otherSide));
    if (this.#cutFromArbiter.size > 0) await this.#lab.rejoin(this.namesOf([...this.#cutFromArbiter]), ['arbiter']);
    for (const id of this.running.filter((one) => this.#withoutDevice.has(one)))
      await this.#host(id).run('systemctl reset-failed; systemctl start corosync-qdevice');
    await Promise.all([...this.#off].map((id) => this.#host(id).powerOn()));
    for (const set of [this.#off, this.#withoutDevice, this.#cutFromArbiter]) set.clear();
    this.#side = [];
  }

  /** What each running node counts, once corosync and qnetd have noticed all the damage and agree on the vote. */
  settled(): Promise<Counted[]> {
    return vi.waitFor(async () => {
      const acknowledged = await this.#acknowledged();
      return Promise.all(this.running.map((id) => this.#counted(id, acknowledged.includes(id))));
    }, SETTLING);
  }

  get #otherSide(): number[] {
    return this.#ids.filter((id) => !this.#side.includes(id));
  }

  #host(id: number): LabHost {
    return this.#lab.host(`${this.name}-${id}`);
  }

  #partitionOf(id: number): number[] {
    return this.running.filter((other) => this.#side.includes(other) === this.#side.includes(id));
  }

  #reachesArbiter(id: number): boolean {
    return !this.#isArbiterOff && !this.#withoutDevice.has(id) && !this.#cutFromArbiter.has(id);
  }

  /** @throws Error while qnetd has other clients or members than it should, or has not decided */
  async #acknowledged(): Promise<number[]> {
    if (this.#isArbiterOff) return [];
    const { stdout } = await this.#lab.arbiter.run(['corosync-qnetd-tool', '-l', '-c', this.name]);
    const clients = stdout
      .split('Node ID ')
      .slice(1)
      .map((text) => ({
        id: Number.parseInt(text, 10),
        members: numbersIn(/Membership node list:(.*)/.exec(text)?.[1]),
        vote: /Vote:\s+(?:No change \(|N?ACK \(|(?=N?ACK$))(N?ACK)/m.exec(text)?.[1],
      }));
    const expected = this.running.filter((id) => this.#reachesArbiter(id));
    const isSettled =
      numbersIn(clients.map(({ id }) => id).join()).join() === expected.join() &&
      clients.every(({ id, members, vote }) => vote && members.join() === this.#partitionOf(id).join());
    if (!isSettled) throw new Error(`qnetd has not settled:\n${stdout}`);
    return clients.filter(({ vote }) => vote === 'ACK').map(({ id }) => id);
  }

  /** @throws Error while the node has other members or votes than it should */
  async #counted(nodeId: number, hasVote: boolean): Promise<Counted> {
    const { stdout } = await this.#host(nodeId).run('corosync-quorumtool -s; corosync-qdevice-tool -s', {
      allowFailure: true,
    });
    const partition = numbersIn(stdout.match(/^ +[1-9]\d*(?= +1 )/gm)?.join());
    const votes = Number(/^Total votes: +(\d+)/m.exec(stdout)?.[1]);
    const quorate = /^Quorate: +Yes/m.test(stdout);
    const isSettled =
      partition.join() === this.#partitionOf(nodeId).join() &&
      votes > partition.length === hasVote &&
      quorate !== stdout.includes('Activity blocked') &&
      /^State:\s+Connected/m.test(stdout) === this.#reachesArbiter(nodeId);
    if (!isSettled) throw new Error(`${this.name}-${nodeId} has not settled:\n${stdout}`);
    return { nodeId, partition, votes, quorate };
  }
}
