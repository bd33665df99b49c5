import assert from 'node:assert/strict';
import { SECOND_MS, type Clock } from '../../src/kernel/time.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import { Site, type SiteGuest } from '../unit/guests/site.ts';
import { DONE, told, type FakeCluster, type FakeNode } from './fake-cluster.ts';

/** Makes the nodes of a fake cluster those of Proxmox VE. HA and every command take effect at once. */
export class FakeProxmox implements Disposable {
  /** Its guests and files, on which the real `look-guests.sh` runs. */
  readonly site: Site;
  /** The names of the nodes in HA's maintenance mode. */
  readonly inMaintenance = new Set<string>();
  /** Every migration of these guests fails, although nothing shows why. */
  readonly unmovable = new Set<number>();
  /** Further lines of `look-drain.sh`, such as `task vzdump`, by the name of the node. */
  readonly work = new Map<string, readonly string[]>();
  /** The guests that have stopped, in order. */
  readonly stops: number[] = [];
  private readonly cluster: FakeCluster;
  private readonly names: readonly string[];
  private readonly clock: Clock;
  /** Where HA takes its guests back to. */
  private readonly homes = new Map<number, string>();
  private attempts = 0;

  /** @param names of the nodes, in the order of their ids */
  constructor(cluster: FakeCluster, names: readonly string[], clock: Clock) {
    this.cluster = cluster;
    this.names = names;
    this.clock = clock;
    this.site = new Site(names);
    this.site.now = Math.floor(clock.now() / SECOND_MS);
    cluster.proxmox = this;
  }

  /** The node on which a guest runs; null if it is off. */
  placeOf(id: number): string | null {
    const { node, startedAt } = this.guest(id);
    return startedAt === null ? null : node;
  }

  /** What Proxmox VE adds to a reading. */
  sectionsOf({ id, config }: FakeNode, script: string): Record<string, ToolOutput> {
    const name = this.names[id - 1] ?? '';
    this.site.now = Math.floor(this.clock.now() / SECOND_MS);
    if (script === 'look-guests.sh') return { guestFacts: this.site.printedOn(name) };
    const pause = [...this.inMaintenance].map((one) => `maintenance ${one}\n`).join('');
    if (script === 'look-node.sh') return pause ? { haPause: told(pause) } : {};
    if (script !== 'look-drain.sh' && script !== 'gather-node.sh') return {};
    return {
      pveStopped: { ...DONE, exitCode: 1 },
      pveWritable: DONE,
      pveConfig: told(btoa(config)),
      haManager: told(JSON.stringify(this.managerStatus())),
      haNode: told(JSON.stringify(this.statusOf(name))),
      work: told([...this.workOn(name), 'end\n'].join('\n')),
    };
  }

  /** Takes what the scripts run, such as `qm start 100`. */
  run(command: string): void {
    const [program, verb, subject = '', ...rest] = command.split(' ');
    const id = Number(subject.replace(/^\w+:/, ''));
    if (verb === 'crm-command') this.setMaintenance(rest[0] === 'enable', rest[1] ?? '');
    else if (verb === 'migrate') this.migrate(id, rest[0] ?? '');
    else this.power(id, verb === 'start' || rest[1] === 'started');
    if (program === 'ha-manager' && verb === 'set')
      Object.assign(this.guest(id), { ha: `\tstate ${rest[1]}`, haState: rest[1] });
  }

  /** Its guests stop with it. */
  reboot({ id }: FakeNode): void {
    for (const [guestId] of this.guestsOn(this.names[id - 1] ?? '')) this.power(guestId, false);
  }

  [Symbol.dispose](): void {
    this.cluster.proxmox = null;
    this.site[Symbol.dispose]();
  }

  private guest(id: number): SiteGuest {
    return this.site.guests.get(id) ?? assert.fail(`there is no guest ${id}`);
  }

  private guestsOn(name: string): [number, SiteGuest][] {
    return [...this.site.guests].filter(([, { node }]) => node === name);
  }

  private runByHaOn(name: string): [number, SiteGuest][] {
    return this.guestsOn(name).filter(([, { ha, startedAt }]) => ha !== null && startedAt !== null);
  }

  private power(id: number, isOn: boolean): void {
    const guest = this.guest(id);
    if (!isOn && guest.startedAt !== null) this.stops.push(id);
    guest.startedAt = isOn ? this.site.now : null;
  }

  private migrate(id: number, to: string): void {
    if (this.unmovable.has(id)) return;
    if (this.guest(id).type === 'ct' && this.placeOf(id) !== null) this.stops.push(id);
    this.site.move(id, to);
  }

  private setMaintenance(isOn: boolean, name: string): void {
    if (isOn) this.inMaintenance.add(name);
    else this.inMaintenance.delete(name);
    for (const [id] of isOn ? this.runByHaOn(name) : []) {
      this.homes.set(id, name);
      this.migrate(id, this.names.find((other) => !this.inMaintenance.has(other)) ?? name);
    }
    for (const [id, home] of this.homes) if (!isOn && home === name && this.homes.delete(id)) this.migrate(id, name);
  }

  private workOn(name: string): string[] {
    return [
      ...this.guestsOn(name).flatMap(([id, { startedAt }]) => [`guest ${id}`, ...(startedAt ? [`running ${id}`] : [])]),
      ...(this.runByHaOn(name).length > 0 ? ['ha agent-lock'] : []),
      ...(this.work.get(name) ?? []),
    ];
  }

  private managerStatus(): object {
    const services = [...this.site.guests]
      .filter(([, { ha }]) => ha !== null)
      .map(([id, { type, node, haState, startedAt }]) => {
        const state = haState === 'started' && this.inMaintenance.has(node) ? 'migrate' : haState;
        return [`${type}:${id}`, { node, state, ...(state === 'started' && startedAt !== null && { running: 1 }) }];
      });
    const byName = (valueOf: (isIn: boolean) => unknown) =>
      Object.fromEntries(this.names.map((name) => [name, valueOf(this.inMaintenance.has(name))]));
    return {
      timestamp: this.site.now,
      service_status: Object.fromEntries(services),
      node_status: byName((isIn) => (isIn ? 'maintenance' : 'online')),
      node_request: byName((isIn) => (isIn ? { maintenance: 1 } : {})),
      ...this.site.manager,
    };
  }

  private statusOf(name: string): object {
    const isIn = this.inMaintenance.has(name);
    const failures = (isIn ? this.runByHaOn(name) : []).map(([id, { type }]) => [
      `attempt${(this.attempts += 1)}`,
      { sid: `${type}:${id}`, state: 'migrate', exit_code: 1 },
    ]);
    return { timestamp: this.site.now, mode: isIn ? 'maintenance' : 'active', results: Object.fromEntries(failures) };
  }
}
