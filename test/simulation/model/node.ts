import type { Output } from '../../lab/command.ts';
import type { NodeChange } from '../../quiet/record.ts';
import { BootWait } from './boot-wait.ts';
import { Corosync } from './corosync.ts';
import { Device } from './device.ts';
import { Machine } from './machine.ts';
import { printQuorum } from './print-quorum.ts';
import type { Site } from './site.ts';
import { pause } from './time.ts';
import { Tunnel } from './tunnel.ts';

const DEVICE = 'corosync-qdevice';

/** A node with its units, and the commands that start and stop them. */
export class Node extends Machine {
  readonly site: Site;
  readonly id: number;
  /** null if Umpire reaches it directly. */
  readonly tunnel: Tunnel | null;
  /** What really happened to it, for the oracle. */
  readonly changes: NodeChange[] = [];
  corosync: Corosync | null = null;
  device: Device | null = null;
  /** From a boot until it has had quorum. */
  wait: BootWait | null = null;
  /** Of its last ring. Corosync keeps that on the disk. */
  ringNumber = 0;
  clockAheadMs = 0;
  #qnetdPort: number;
  #corosyncDelayMs = 0;
  #ranLast = false;
  #isStopping = false;

  constructor(seed: number, site: Site, id: number, address: string) {
    super(seed, `${site.name}-${id}`, address);
    this.site = site;
    this.id = id;
    this.tunnel = site.isDirect ? null : new Tunnel(this);
    this.#qnetdPort = site.port;
    this.#startCorosync();
    this.#startDevice();
  }

  get peer(): Node {
    return this.site.nodes[this.id === 1 ? 1 : 0];
  }

  get outsideAddress(): string {
    return this.site.isDirect ? this.address : this.site.routerAddress;
  }

  get deviceFlags(): string {
    return this.device?.flags ?? 'NR';
  }

  /** @param host one outside its site */
  reaches(host: Machine): boolean {
    return this.isOnline && this.site.hasLine && host.isOnline;
  }

  /** What umpire-supervisor does. */
  supervise(): void {
    const { corosync, wait } = this;
    if (corosync?.isQuorate && corosync.shown === corosync.ring) this.#ranLast = corosync.ring.members.length === 1;
    if (corosync === null || wait === null || this.#isStopping) return;
    wait.step();
    if (corosync.isQuorate) this.wait = null;
    if (corosync.isQuorate || wait.letsDeviceRun) this.#startDevice();
    else this.#stopDevice();
  }

  noteChange(): void {
    const { corosync } = this;
    const state = corosync === null ? 'down' : corosync.isQuorate ? 'quorate' : 'inquorate';
    const hasVote = this.device?.casts ?? false;
    const needsVote = corosync !== null && (corosync.shown.members.length === 1 || corosync.peer === null);
    const last = this.changes.at(-1);
    if (last?.state !== state || last.hasVote !== hasVote || last.needsVote !== needsVote)
      this.changes.push({ at: Date.now(), state, hasVote, needsVote });
  }

  override readFile(path: string): Promise<string> {
    return path.endsWith('/corosync.conf') ? Promise.resolve(`port: ${this.site.port}\n`) : super.readFile(path);
  }

  override writeFile(path: string, content: string | Uint8Array = ''): Promise<void> {
    const seconds = /^ExecStartPre=\S*sleep (\d+)$/m.exec(String(content))?.[1];
    if (!path.includes('/corosync.service.d/') || seconds === undefined) return super.writeFile(path);
    this.#corosyncDelayMs = Number(seconds) * 1_000;
    return Promise.resolve();
  }

  protected async execute(line: string): Promise<Output | void> {
    if (line === 'corosync-quorumtool -s') return printQuorum(this);
    // The lab packs the next version of a package before it installs that.
    if (line.includes('dpkg-deb')) return;
    if (line.includes('apt-get install')) return this.#restart(line.includes('/corosync.deb'), this.between(0.5, 5));
    const port = /^corosync-cmapctl -s quorum.device.net.port str (\d+) && /.exec(line)?.[1];
    if (port !== undefined) this.#qnetdPort = Number(port);
    const [, verb, names] = /systemctl (stop|start|restart)((?: corosync(?:-qdevice)?)+)$/.exec(line) ?? [];
    if (names === undefined) throw this.unknown(line);
    const units = names.split(' ');
    const hasCorosync = units.includes('corosync');
    if (verb === 'restart') await this.#restart(hasCorosync, 0);
    else if (verb === 'stop') await this.#stop(hasCorosync);
    else await this.#start(hasCorosync, units.includes(DEVICE) || !this.site.isStock);
  }

  protected async startUnits(): Promise<void> {
    this.tunnel?.start();
    if (!this.site.isStock) this.wait = new BootWait(this, this.#ranLast);
    await pause(this.between(0.1, 0.5));
    await this.#start(true, true);
  }

  protected async stopUnits(): Promise<void> {
    this.tunnel?.stop();
    await this.#stop(true);
  }

  protected losePower(): void {
    this.corosync = null;
    this.device = null;
    this.tunnel?.vanish();
    this.noteChange();
  }

  async #restart(hasCorosync: boolean, pauseMs: number): Promise<void> {
    await this.#stop(hasCorosync);
    await pause(pauseMs);
    await this.#start(hasCorosync, true);
  }

  async #start(hasCorosync: boolean, hasDevice: boolean): Promise<void> {
    if (hasCorosync) {
      await pause(this.between(0.2, 0.7) + this.#corosyncDelayMs);
      this.#startCorosync();
    }
    await pause(this.between(0.05, 0.45));
    if (hasDevice && this.wait === null) this.#startDevice();
  }

  /** The device stops in any case, because it requires corosync. */
  async #stop(hasCorosync: boolean): Promise<void> {
    this.#stopDevice();
    this.#isStopping = true;
    await pause(this.between(0.05, 0.4));
    this.#isStopping = false;
    if (!hasCorosync || this.corosync === null) return;
    this.#stopDevice();
    this.corosync.sayGoodbye();
    this.corosync = null;
    await pause(this.between(0.3, 1.5));
    this.boot.log('stop');
  }

  #startCorosync(): void {
    if (this.isOn && !this.boot.wasShutDown) this.corosync ??= new Corosync(this);
  }

  #stopDevice(): void {
    this.device?.stop();
    this.device = null;
  }

  #startDevice(): void {
    if (this.corosync) this.device ??= new Device(this, this.corosync, this.#qnetdPort);
  }
}
