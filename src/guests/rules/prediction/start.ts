import type { Instant } from '../../../kernel/time.ts';
import { isInUse, thingOf, type Guest, type Need, type NodeFacts, type Storage } from '../evidence/evidence.ts';
import type { Loss } from './loss.ts';
import { processorReasons } from './processor.ts';
import { because, REASONS, worstOf, type GuestOutcome, type GuestReason, type ReasonCode } from './reasons.ts';
import { replicationsIn, type Replication } from './replication.ts';
import { failingStorages, isAvailableOn, isShared } from './storage.ts';

/** What happens when a guest is started on another node. */
export interface Start {
  readonly node: string;
  readonly outcome: GuestOutcome;
  readonly reasons: readonly GuestReason[];
  /** Of the replica from which it starts. */
  readonly copyAt: Instant | null;
}

interface Move {
  readonly guest: Guest;
  readonly home: NodeFacts;
  readonly target: NodeFacts;
  readonly replication: Replication | null;
}

const isOnStorage = ({ kind }: Need): boolean => kind === 'disk' || kind === 'file' || kind === 'cloudinit';
const mappingOn = (node: string, { kind, name }: Pick<Need, 'kind' | 'name'>): string => `${node} ${kind} ${name}`;
const subjectOf = ({ key, name }: Need): string => (name === null ? key : `${key}: ${name}`);

/** Says whether guests would start on other nodes after a loss. HA checks none of this before it moves a guest. */
export class Starts {
  private readonly loss: Loss;
  private readonly storages: ReadonlyMap<string, Storage>;
  private readonly failing: ReadonlyMap<string, ReasonCode>;
  private readonly replicationOf: ReturnType<typeof replicationsIn>;
  /** By the name of the node. */
  private readonly things: ReadonlyMap<string, ReadonlySet<string>>;
  /** By mapping and node: its devices there, and the guests there that use one. The guests of the lost nodes have no node. */
  private readonly devices: ReadonlyMap<string, readonly string[]>;
  private readonly users: ReadonlyMap<string, readonly string[]>;

  constructor(loss: Loss) {
    const { storages, mappings, guests } = loss.setup;
    const devices = mappings.flatMap(({ kind, name, nodes }) => nodes.map((node) => mappingOn(node, { kind, name })));
    const uses = guests
      .filter(isInUse)
      .flatMap(({ node, needs }) => needs.map((need) => mappingOn(loss.lost.has(node) ? '' : node, need)));
    this.loss = loss;
    this.storages = new Map(storages.map((storage) => [storage.id, storage]));
    this.failing = failingStorages(loss);
    this.replicationOf = replicationsIn(loss);
    this.things = new Map(loss.nodes.map(({ name, has }) => [name, new Set(has)]));
    this.devices = Map.groupBy(devices, (key) => key);
    this.users = Map.groupBy(uses, (key) => key);
  }

  on(target: NodeFacts, guest: Guest): Start {
    const home = this.loss.nodes.find(({ name }) => name === guest.node);
    if (!home) return { node: target.name, outcome: 'unknown', reasons: [because('evidence_outdated')], copyAt: null };
    const move = { guest, home, target, replication: this.replicationOf(guest.id, target.name) };
    const hasLocalDisk = guest.needs.some((need) => need.kind === 'disk' && !this.isOnSharedStorage(need));
    const copyAt = (hasLocalDisk ? move.replication?.replica?.at : null) ?? null;
    const reasons = [
      ...guest.needs.flatMap((need) => {
        const code = this.obstacleTo(need, move);
        return code ? [because(code, subjectOf(need))] : [];
      }),
      ...processorReasons(guest, home, target),
      ...(guest.memoryMiB === null ? [because('setting_unknown', 'memory')] : []),
      ...(target.processors === null ? [because('node_unmeasured', target.name)] : []),
      ...(copyAt !== null && move.replication?.isLate ? [because('replica_outdated')] : []),
    ];
    const outcomes = reasons.map(({ code }) => REASONS[code].outcome);
    const outcome = worstOf(copyAt === null ? outcomes : [...outcomes, 'restarts_from_copy']);
    return { node: target.name, outcome, reasons, copyAt };
  }

  /** Why a guest would stop although its own node does not. */
  stalls({ needs }: Guest): GuestReason[] {
    return needs.flatMap((need) => {
      const code = need.kind === 'disk' && this.failing.get(need.name ?? '');
      return code ? [because(code, subjectOf(need))] : [];
    });
  }

  private obstacleTo(need: Need, move: Move): ReasonCode | null {
    if (isOnStorage(need)) return this.storageObstacle(need, move);
    if (need.kind === 'unknown') return 'setting_unknown';
    if (need.kind === 'bridge') return this.isLeftBehind(need, move) ? 'bridge_missing' : null;
    if (need.kind !== 'path') return this.deviceObstacle(need, move.target);
    if (!this.has(move.target, move.guest, need)) return 'local_path';
    return need.isShared ? null : 'path_not_shared';
  }

  private storageObstacle(need: Need, move: Move): ReasonCode | null {
    const storage = this.storages.get(need.name ?? '');
    if (!storage || !isAvailableOn(move.target, storage)) return 'storage_unavailable';
    const failure = this.failing.get(storage.id);
    if (failure) return failure;
    // Proxmox VE recreates the cloud-init drive at each start.
    if (isShared(storage) || need.kind === 'cloudinit') return null;
    if (need.kind === 'file') return this.has(move.target, move.guest, need) ? null : 'local_file';
    if (storage.type !== 'zfspool' || !need.isReplicated || !move.replication) return 'local_disk';
    // A disk may have been added since the last replication.
    return move.replication.replica && !this.isLeftBehind(need, move) ? null : 'no_replica_yet';
  }

  /** QEMU starts without a USB device that is given by its address. A PCI address is missing on another node, or is something else. */
  private deviceObstacle(need: Need, target: NodeFacts): ReasonCode | null {
    if (need.kind === 'usb' && need.name === null) return null;
    const devices = this.devices.get(mappingOn(target.name, need))?.length ?? 0;
    if (need.name === null || devices === 0) return 'device_passed_through';
    const usersOn = (node: string): number => this.users.get(mappingOn(node, need))?.length ?? 0;
    return need.kind === 'pci' && usersOn(target.name) + usersOn('') > devices ? 'device_in_use' : null;
  }

  private isOnSharedStorage({ name }: Need): boolean {
    const storage = this.storages.get(name ?? '');
    return storage !== undefined && isShared(storage);
  }

  /** A guest that runs without it on its own node does not need it. */
  private isLeftBehind(need: Need, { guest, home, target }: Move): boolean {
    return this.has(home, guest, need) && !this.has(target, guest, need);
  }

  private has({ name }: NodeFacts, { id }: Guest, { key }: Need): boolean {
    return this.things.get(name)?.has(thingOf(id, key)) ?? false;
  }
}
