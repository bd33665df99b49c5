import type { Guest, Need, NodeFacts } from '../evidence/evidence.ts';
import { lossIn, type Knowledge, type Loss } from './loss.ts';
import { placementsIn } from './placement.ts';
import { REASONS, type GuestReason } from './reasons.ts';
import { Starts } from './start.ts';
import { isShared } from './storage.ts';

/** What keeps a guest from moving, although it would start on the other node. */
const OF_MIGRATION = {
  stops_to_move: 'A container stops in order to move.',
  device_in_guest: 'It uses a device or folder of its node.',
  image_not_shared: 'An ISO image is on local storage.',
  processor_differs: 'It uses all features of its node’s processor, and the remaining node has another model.',
  memory_short: 'It does not fit into the free memory of the remaining node.',
} as const;

export interface Obstacle {
  readonly code: GuestReason['code'] | keyof typeof OF_MIGRATION;
  /** One sentence. */
  readonly why: string;
}

/** A guest that has to leave its node. */
export interface GuestDeparture {
  readonly guest: Guest;
  /** null if it cannot move. HA makes its own choice. */
  readonly target: string | null;
  /** Beside a target, it means that the guest stops on its way. */
  readonly obstacles: readonly Obstacle[];
}

const obstacle = (code: Obstacle['code'], why: string, subject: string | null): Obstacle => ({
  code,
  why: subject === null ? why : `${why.slice(0, -1)} (${subject}).`,
});
const ofReason = ({ code, subject }: GuestReason): Obstacle => obstacle(code, REASONS[code].why, subject);
const ofMigration = (code: keyof typeof OF_MIGRATION, subject: string | null = null): Obstacle =>
  obstacle(code, OF_MIGRATION[code], subject);

/** As PVE::QemuMigrate and PVE::LXC::Migrate. They let a USB device pass that is given by its id, but the guest would lose it. */
const obstaclesOf = ({ key, kind, name, isShared: isMarked }: Need, { type }: Guest, { setup }: Loss): Obstacle[] => {
  const isLocalPath = kind === 'path' && !isMarked;
  if (isLocalPath || (type === 'vm' && ['pci', 'usb', 'directory', 'device', 'local'].includes(kind)))
    return [ofMigration('device_in_guest', key)];
  const isImage = kind === 'file' && !/^(?:hookscript|cicustom)/.test(key);
  return isImage && !setup.storages.some((storage) => storage.id === name && isShared(storage))
    ? [ofMigration('image_not_shared', key)]
    : [];
};

const obstaclesOn = (target: NodeFacts, guest: Guest, starts: Starts, loss: Loss): Obstacle[] => {
  const home = loss.nodes.find(({ name }) => name === guest.node);
  const usesHostCpu = guest.cpuType === 'host' || guest.cpuType === 'max';
  // A migration brings the replica up to date.
  const reasons = starts.on(target, guest).reasons.filter(({ code }) => code !== 'replica_outdated');
  const ofNeeds = guest.needs.flatMap((need) => obstaclesOf(need, guest, loss));
  return [
    // The advice for a restart, such as copying an image to all nodes, would not help.
    ...(ofNeeds.length > 0 ? ofNeeds : reasons.map(ofReason)),
    ...(usesHostCpu && home?.cpuModel !== target.cpuModel ? [ofMigration('processor_differs')] : []),
  ];
};

/**
 * Where the running guests of a node would go if it were drained, and which guests elsewhere cannot do without it.
 * @param mayStop these get memory last
 */
export const predictDrain = (
  knowledge: Knowledge,
  node: string,
  mayStop: readonly number[],
): { readonly departures: readonly GuestDeparture[]; readonly stalled: readonly Omit<GuestDeparture, 'target'>[] } => {
  const loss = lossIn(knowledge, { down: [node], quorate: null });
  const [starts, placementOf] = [new Starts(loss), placementsIn(loss)];
  const free = new Map(knowledge.freeMemory.map(({ node: name, mib }) => [name, mib]));
  const freeOn = ({ name }: NodeFacts): number => free.get(name) ?? 0;

  const depart = (guest: Guest): GuestDeparture => {
    const placement = guest.ha ? placementOf(guest.id, guest.ha) : { targets: loss.survivors };
    if ('reason' in placement) return { guest, target: null, obstacles: [ofReason(placement.reason)] };
    const tried = placement.targets
      .toSorted((a, b) => freeOn(b) - freeOn(a))
      .map((target) => ({ target, obstacles: obstaclesOn(target, guest, starts, loss) }));
    const best = tried.find(({ obstacles }) => obstacles.length === 0);
    const worst = tried.find(({ obstacles }) => obstacles.length > 0);
    // HA may pick the worst node.
    if (!best || (guest.ha && worst)) return { guest, target: null, obstacles: worst?.obstacles ?? [] };
    const left = freeOn(best.target) - (guest.memoryMiB ?? 0);
    if (left < 0) return { guest, target: null, obstacles: [ofMigration('memory_short')] };
    free.set(best.target.name, left);
    return { guest, target: best.target.name, obstacles: guest.type === 'ct' ? [ofMigration('stops_to_move')] : [] };
  };

  const running = knowledge.setup.guests.filter(({ isRunning }) => isRunning);
  const rankOf = ({ id }: Guest): number => Number(mayStop.includes(id));
  return {
    departures: running
      .filter((guest) => guest.node === node)
      .toSorted((a, b) => rankOf(a) - rankOf(b) || (b.memoryMiB ?? 0) - (a.memoryMiB ?? 0))
      .map(depart),
    stalled: running
      .filter((guest) => guest.node !== node)
      .map((guest) => ({ guest, obstacles: starts.stalls(guest).map(ofReason) }))
      .filter(({ obstacles }) => obstacles.length > 0),
  };
};
