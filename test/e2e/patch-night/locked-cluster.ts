import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { expect, vi } from 'vitest';
import { Umpire, type RebootLock } from '../../../client/umpire.ts';
import { User, type Running } from '../../cli/user.ts';
import { holdMigrations, type Undo } from '../../lab/drain.ts';
import { configPathOf } from '../../lab/guests.ts';
import { guestsOn } from '../../lab/ha.ts';
import type { LabHost } from '../../lab/host.ts';
import { codesOf, type World } from '../world.ts';
import { AT_HOME, bootIdOf, markOn, modesOn, NOTE_REBOOT, PATIENCE, placementOn, type Pair } from './hosts.ts';

export const STATES = ['draining', 'granted', 'returning'] as const;
export type HeldState = (typeof STATES)[number];

const OWNER = 'night-shift';

/** A cluster of Proxmox VE that is named after the state in which the lock of its first node meets each fault. */
export class LockedCluster implements Disposable {
  readonly state: HeldState;
  readonly id: string;
  readonly customerId: string;
  readonly nodes: Pair;
  readonly node: LabHost;
  readonly peer: LabHost;
  lockId = '';
  readonly #umpire: Umpire;
  readonly #operator: User;
  readonly #ssh: string;
  #tool: Running | undefined;
  #letMigrate: Undo | undefined;

  constructor({ lab, client }: World, state: HeldState, ids: { id: string; customerId: string }, ssh: string) {
    this.state = state;
    this.id = ids.id;
    this.customerId = ids.customerId;
    this.nodes = lab.cluster(state).nodes as unknown as Pair;
    [this.node, this.peer] = this.nodes;
    this.#umpire = new Umpire({ url: client.url, token: client.token });
    this.#operator = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token });
    this.#ssh = ssh;
  }

  lock(): Promise<RebootLock> {
    return this.#umpire.rebootLocks.get(this.lockId);
  }

  /** The first request of the owner, and its repeat. */
  async ask(): Promise<RebootLock> {
    return (await this.#umpire.rebootLocks.create(this.#request(this.node))) as RebootLock;
  }

  async release(rebooted = true): Promise<void> {
    await this.#umpire.rebootLocks.release(this.lockId, { owner: OWNER, rebooted });
  }

  when(state: RebootLock['state']): Promise<void> {
    return vi.waitFor(async () => {
      const lock = await this.lock();
      expect(lock.state, JSON.stringify(lock.findings)).toBe(state);
    }, PATIENCE);
  }

  /** Not even for the owner of the lock. */
  async expectPeerRefused(): Promise<void> {
    const refusal = { status: 409, findings: [{ code: 'lock_held', params: { lockId: this.lockId } }] };
    await expect(this.#umpire.rebootLocks.create(this.#request(this.peer))).rejects.toMatchObject(refusal);
  }

  /** Brings a lock into the state by the API. A migration that hangs keeps it there. */
  async enter(): Promise<void> {
    const take = async () => void (this.lockId = (await this.ask()).id);
    await this.#enter(take, async () => {
      await this.node.run('systemctl reboot', { allowFailure: true });
      await this.release();
    });
  }

  /** The same by `umpire patch`. */
  async enterWithTool(): Promise<void> {
    const take = async (): Promise<void> => {
      for (const name of ['go', 'waits']) await rm(`${this.#operator.home}/${name}`, { force: true });
      this.#operator.file('rebooted', '');
      this.startTool('--again');
      this.lockId = await vi.waitFor(async () => (await this.#heldLock())?.id ?? expect.fail(this.#said), PATIENCE);
    };
    await this.#enter(take, () => this.#operator.file('go', ''));
    await vi.waitUntil(() => this.state !== 'granted' || existsSync(`${this.#operator.home}/waits`), PATIENCE);
  }

  /** Its command waits for `goOn`, and ends with the tool. */
  startTool(...flags: string[]): void {
    const command = `touch waits; until [ -e go ]; do kill -0 $PPID || exit 1; sleep 0.5; done
      kill -0 $PPID || exit 1; ${NOTE_REBOOT} >>rebooted; ${this.#ssh} $UMPIRE_NODE_ADDRESS systemctl reboot`;
    const words = ['patch', this.state, '--owner', OWNER, '--yes', ...flags];
    this.#tool = this.#operator.start(...words, '--', 'sh', '-c', command);
  }

  async killTool(): Promise<void> {
    await this.#tool?.stop('SIGKILL');
  }

  async toolSucceeds(): Promise<void> {
    expect((await this.#tool?.ended())?.exitCode, this.#said).toBe(0);
  }

  /** What its command has noted, in all runs. */
  reboots(): Promise<string> {
    return readFile(`${this.#operator.home}/rebooted`, 'utf8');
  }

  /** Ends what has kept the lock in its state. */
  async goOn(): Promise<void> {
    await this.#letMigrate?.();
    this.#operator.file('go', '');
  }

  /** Nothing of the lock is left on the hosts. */
  async expectAtRest(): Promise<void> {
    expect(Object.values(await modesOn(this.peer))).toEqual(['online', 'online']);
    expect(await Promise.all(this.nodes.map(markOn))).toEqual(['', '']);
    expect((await placementOn(this.nodes)).flat().toSorted()).toEqual(AT_HOME.flat().toSorted());
  }

  /** HA does not bring back the guests that it has recovered. */
  async bringGuestsHome(): Promise<void> {
    for (const [index, { name }] of this.nodes.entries()) {
      const other = this.nodes[1 - index] as LabHost;
      for (const guest of await guestsOn(other))
        if (AT_HOME[index]?.includes(guest)) await other.run(`qm migrate ${guest.slice(3)} ${name} --online`);
    }
    await expect.poll(() => placementOn(this.nodes), PATIENCE).toEqual(AT_HOME);
  }

  [Symbol.dispose](): void {
    this.#tool?.process.kill('SIGKILL');
    this.#operator[Symbol.dispose]();
  }

  get #said(): string {
    return `${this.#tool?.out}${this.#tool?.err}`;
  }

  #request({ name }: LabHost) {
    return { clusterId: this.id, node: name, owner: OWNER };
  }

  async #heldLock(): Promise<RebootLock | undefined> {
    const locks = await Array.fromAsync(this.#umpire.rebootLocks.all({ clusterId: this.id }));
    return locks.find(({ endedAt }) => endedAt === null);
  }

  async #enter(take: () => Promise<void>, reboot: () => unknown): Promise<void> {
    const obstacles = async (): Promise<string[]> =>
      codesOf((await this.#umpire.rebootLocks.create({ ...this.#request(this.node), dryRun: true })).findings);
    await expect.poll(obstacles, { ...PATIENCE, interval: 3_000 }).toEqual([]);
    if (this.state === 'draining') return this.#holdMigration(this.node, take);
    await take();
    await this.when('granted');
    if (this.state === 'granted') return;
    const bootId = await bootIdOf(this.node);
    await this.#holdMigration(this.peer, reboot);
    expect(await bootIdOf(this.node)).not.toBe(bootId);
  }

  async #holdMigration(from: LabHost, cause: () => unknown): Promise<void> {
    this.#letMigrate = await holdMigrations(from);
    await cause();
    await expect.poll(() => from.readFile(configPathOf('vm:100', from.name)), PATIENCE).toContain('lock: migrate');
    await this.when(this.state);
  }
}
