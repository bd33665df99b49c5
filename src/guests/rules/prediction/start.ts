import { DAY_MS, HOUR_MS, type Instant } from '../../../kernel/time.ts';
import {
  isInUse,
  thingOf,
  type Guest,
  type Need,
  type NodeFacts,
  type Replica,
  type ReplicationJob,
} from '../evidence/evidence.ts';
import type { Loss, Knowledge } from './loss.ts';
import { processorReasons } from './processor.ts';
import {
  because,
  CONFIRMABLE,
  REASONS,
  worstOf,
  type GuestOutcome,
  type GuestReason,
  type ReasonCode,
} from './reasons.ts';
import { DataSources, isAvailableOn, isOnlyMarked, isShared } from './storage.ts';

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

/** Proxmox VE tries again after 5, 10 and 15 minutes. */
const TOLERATED_FAILURES = 3;

/** A schedule with only minutes runs at least hourly, and one with only times of day at least daily (`pve-calendar-event`). */
const longestAgeMs = (schedule: string | null): number => {
  if (schedule === null || /^(?:[\d*/,.]+|\*:[\d*/,.]+|minutely|hourly)$/.test(schedule)) return 2 * HOUR_MS;
  if (/^(?:[\d*/,.:]+|daily)$/.test(schedule)) return DAY_MS + 2 * HOUR_MS;
  return /^(?:mon|tue|wed|thu|fri|sat|sun|weekly)(?!thly)/i.test(schedule) ? 8 * DAY_MS : 32 * DAY_MS;
};

/** The job that replicates a guest to a node. */
interface Replication {
  /** null until the job has succeeded. */
  readonly replica: Replica | null;
  readonly isLate: boolean;
}

const isLate = (job: ReplicationJob, replica: Replica, { readAt }: Knowledge): boolean =>
  job.isDisabled || replica.failures > TOLERATED_FAILURES || readAt - replica.at > longestAgeMs(job.schedule);

/** @returns a function that gives null if no job replicates that guest to that node */
const replicationsIn = (knowledge: Knowledge): ((guestId: number, node: string) => Replication | null) => {
  const jobs = Map.groupBy(knowledge.setup.jobs, ({ guestId }) => guestId);
  const replicas = Map.groupBy(knowledge.replicas, ({ guestId }) => guestId);
  return (guestId, node) => {
    const job = jobs.get(guestId)?.find(({ nodes }) => nodes.includes(node));
    const replica = replicas.get(guestId)?.find((one) => one.node === node) ?? null;
    return job ? { replica, isLate: replica !== null && isLate(job, replica, knowledge) } : null;
  };
};

const isFolder = ({ kind }: Need): boolean => kind === 'path' || kind === 'local' || kind === 'directory';
const mappingOn = (node: string, { kind, name }: Pick<Need, 'kind' | 'name'>): string => `${node} ${kind} ${name}`;
const subjectOf = ({ key, name }: Need): string => (name === null ? key : `${key}: ${name}`);

/** Says whether guests would start on other nodes after a loss. HA checks none of this before it moves a guest. */
export class Starts {
  private readonly loss: Loss;
  private readonly data: DataSources;
  private readonly replicationOf: ReturnType<typeof replicationsIn>;
  /** By the name of the node. */
  private readonly things: ReadonlyMap<string, ReadonlySet<string>>;
  /** By mapping and node: its devices there, and the guests there that use one. The guests of the lost nodes have no node. */
  private readonly devices: ReadonlyMap<string, readonly string[]>;
  private readonly users: ReadonlyMap<string, readonly string[]>;

  constructor(loss: Loss) {
    const { mappings, guests } = loss.setup;
    const devices = mappings.flatMap(({ kind, name, nodes }) => nodes.map((node) => mappingOn(node, { kind, name })));
    const uses = guests
      .filter(isInUse)
      .flatMap(({ node, needs }) => needs.map((need) => mappingOn(loss.lost.has(node) ? '' : node, need)));
    this.loss = loss;
    this.data = new DataSources(loss);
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
    const all = [
      ...guest.needs.flatMap((need) => {
        const code = this.obstacleTo(need, move);
        return code ? [because(code, subjectOf(need))] : [];
      }),
      ...processorReasons(guest, home, target),
      ...(guest.memoryMiB === null ? [because('setting_unknown', 'memory')] : []),
      ...(target.processors === null ? [because('node_unmeasured', target.name)] : []),
      ...(copyAt !== null && move.replication?.isLate ? [because('replica_outdated')] : []),
    ];
    const reasons = all.filter(({ code }) => !this.isExcused(code, guest));
    const outcomes = reasons.map(({ code }) => REASONS[code].outcome);
    const outcome = worstOf(copyAt === null ? outcomes : [...outcomes, 'restarts_from_copy']);
    return { node: target.name, outcome, reasons, copyAt };
  }

  /** Why a guest would stop although its own node does not. */
  stalls(guest: Guest): GuestReason[] {
    const home = this.loss.nodes.find(({ name }) => name === guest.node);
    return guest.needs.flatMap((need) => {
      const code = home && (need.kind === 'disk' || isFolder(need)) ? this.failureOf(need, guest, home) : null;
      // What it does not have now, it cannot lose.
      return code && code !== 'storage_unavailable' && !this.isExcused(code, guest)
        ? [because(code, subjectOf(need))]
        : [];
    });
  }

  private isExcused(code: ReasonCode, { id }: Guest): boolean {
    return CONFIRMABLE.includes(code) && this.loss.confirmed.includes(id);
  }

  private obstacleTo(need: Need, move: Move): ReasonCode | null {
    switch (need.kind) {
      case 'disk':
      case 'file':
      case 'cloudinit':
        return this.storageObstacle(need, move);
      case 'path':
      case 'local':
        return this.pathObstacle(need, move);
      case 'pci':
      case 'usb':
      case 'directory':
        return this.deviceObstacle(need, move);
      case 'device':
        return this.has(move.target, move.guest, need) ? null : 'local_path';
      case 'bridge':
        return this.isLeftBehind(need, move) ? 'bridge_missing' : null;
      case 'mtu':
        return this.has(move.target, move.guest, need) ? null : 'mtu_too_small';
      case 'ids':
        return this.isLeftBehind(need, move) ? 'ids_not_allowed' : null;
      case 'unknown':
        return 'setting_unknown';
    }
  }

  /** Why the storage or the server behind a need would fail on a node. */
  private failureOf(need: Need, { id }: Guest, node: NodeFacts): ReasonCode | null {
    const storage = this.data.storage(isFolder(need) ? need.base : need.name);
    if (storage) return isAvailableOn(node, storage) ? this.data.failureOf(storage, node) : 'storage_unavailable';
    return isFolder(need) ? this.data.failureOfSource(thingOf(id, need.key), node) : 'storage_unavailable';
  }

  private storageObstacle(need: Need, move: Move): ReasonCode | null {
    const [storage, failure] = [this.data.storage(need.name), this.failureOf(need, move.guest, move.target)];
    if (!storage || failure) return failure;
    // Proxmox VE recreates the cloud-init drive at each start.
    if (need.kind === 'cloudinit') return null;
    const isThere = this.has(move.target, move.guest, need);
    if (need.kind === 'file') return isThere ? null : 'local_file';
    if (isOnlyMarked(storage)) {
      const isSame = this.data.isSameSource(storage.id, move.home, move.target);
      const isMissing = this.data.isLocalOn(move.target, storage.id) ? !isThere : isSame === false;
      return isSame ? null : isMissing ? 'only_marked_shared' : 'storage_unknown';
    }
    if (isShared(storage)) return null;
    if (storage.type !== 'zfspool' || !need.isReplicated || !move.replication) return 'local_disk';
    // A disk may have been added since the last replication.
    return move.replication.replica && !this.isLeftBehind(need, move) ? null : 'no_replica_yet';
  }

  /** The mark "shared" is believed of a folder that is local on both nodes, but not of a mount point with nothing mounted. */
  private pathObstacle(need: Need, { guest, home, target }: Move): ReasonCode | null {
    const [failure, thing] = [this.failureOf(need, guest, target), thingOf(guest.id, need.key)];
    if (failure && !CONFIRMABLE.includes(failure)) return failure;
    if (!this.has(target, guest, need)) return 'local_path';
    if (failure || need.base || this.data.isSameSource(thing, home, target)) return failure;
    if (!need.isShared) return need.kind === 'path' ? 'path_not_shared' : 'path_may_differ';
    return [home, target].every((node) => this.data.isLocalOn(node, thing)) ? null : 'path_may_differ';
  }

  /** QEMU starts without a USB device that is given by its address. A PCI address is missing on another node, or is something else. */
  private deviceObstacle(need: Need, { guest, target }: Move): ReasonCode | null {
    if (need.kind === 'usb' && need.name === null) return null;
    const devices = this.devices.get(mappingOn(target.name, need))?.length ?? 0;
    if (need.name === null || devices === 0) return 'device_passed_through';
    const failure = need.kind === 'directory' ? this.failureOf(need, guest, target) : null;
    if (failure) return failure;
    if (!this.has(target, guest, need)) return 'mapped_device_missing';
    const usersOn = (node: string): number => this.users.get(mappingOn(node, need))?.length ?? 0;
    return need.kind === 'pci' && usersOn(target.name) + usersOn('') > devices ? 'device_in_use' : null;
  }

  private isOnSharedStorage({ name }: Need): boolean {
    const storage = this.data.storage(name);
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
