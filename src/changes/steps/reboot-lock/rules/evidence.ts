import type { DrainFacts } from '../../../../corosync/facts/drain-facts.ts';
import { error, warning, type Finding } from '../../../../kernel/finding.ts';
import type { Instant } from '../../../../kernel/time.ts';

/* The evidence on which a reboot lock is taken, granted and released (invariant 55). Each function returns what is missing. */

export interface ReadNode extends DrainFacts {
  /** The inventory id. */
  readonly id: string;
  readonly name: string;
}

export interface LockReading {
  /** The node that the lock is for, and the others, as far as they could be read. */
  readonly node: ReadNode | null;
  readonly peers: readonly ReadNode[];
  /** Why not every node is alive. One that could not be read is always among them. */
  readonly faults: readonly Finding[];
}

type Guests = readonly { readonly id: number }[];

interface Lock {
  readonly id: string;
  readonly nodeName: string;
  readonly reboots: boolean;
  readonly grantedAt: Instant | null;
  readonly drain: { readonly bootId: string; readonly moved: Guests; readonly stopped: Guests } | null;
}

export const nodesIn = ({ node, peers }: LockReading): ReadNode[] => (node ? [node, ...peers] : [...peers]);

export const whyHaIsOff = ({ name, ha }: ReadNode): Finding[] => [
  ...(ha && !ha.isAlive ? [error('node_not_ready', name, { reason: 'ha-silent' })] : []),
  ...(ha?.isDisarmed ? [error('node_not_ready', name, { reason: 'ha-disarmed' })] : []),
];

/** A task explains the locks that it holds. */
export const whyBusy = ({ name, commands, tasks, copied, locked }: ReadNode): Finding[] => {
  if (commands.length > 0) return commands.map((guestId) => error('node_busy', name, { reason: 'command', guestId }));
  if (tasks.includes('vzdump')) return [error('node_busy', name, { reason: 'backup' })];
  if (tasks.length > 0) return tasks.map((task) => error('node_busy', name, { reason: 'task', task }));
  return [
    ...copied.map((guestId) => error('node_busy', name, { reason: 'copy', guestId })),
    ...locked.map((guestId) => error('node_busy', name, { reason: 'lock', guestId })),
  ];
};

/** Why HA would give it no guest. */
export const whyNotOnline = ({ name, isMaintenanceRequested, ha }: ReadNode): Finding[] => {
  if (isMaintenanceRequested) return [error('host_in_maintenance', name, { path: 'HA' })];
  if (ha && ha.state !== 'online') return [error('node_not_ready', name, { reason: 'ha-state', state: ha.state })];
  return ha?.hasQueue ? [error('node_not_ready', name, { reason: 'ha-queue' })] : [];
};

const unsettledGuests = ({ name, ha }: ReadNode, except: readonly number[] = []): Finding[] =>
  (ha?.services ?? [])
    .filter(
      ({ id, state, isRunning }) => state !== 'stopped' && !(state === 'started' && isRunning) && !except.includes(id),
    )
    .map(({ id, state }) => error('node_not_ready', name, { reason: 'ha-guest', guestId: id, state }));

/** Before a drain. */
export const whyNotAtRest = (node: ReadNode): Finding[] => [
  ...whyBusy(node),
  ...whyNotOnline(node),
  ...unsettledGuests(node),
];

/** While HA still has a guest or its watchdog there, a reboot would hang, or stop that guest. */
export const whyHaHasNotLeft = ({ name, isMaintenanceRequested, ha }: ReadNode): Finding[] => {
  if (!ha) return [];
  if (!isMaintenanceRequested || ha.state !== 'maintenance')
    return [error('node_not_drained', name, { reason: 'maintenance' })];
  const staying = ha.services.filter(({ state }) => state !== 'stopped');
  if (staying.length > 0) return staying.map(({ id }) => guestStays(name, id));
  return ha.hasAgentLock ? [error('node_not_drained', name, { reason: 'agent-lock' })] : [];
};

export const guestStays = (node: string, guestId: number): Finding =>
  error('node_not_drained', node, { reason: 'guest', guestId });

/** Before the grant, and whenever its owner asks again. The node may have rebooted since, which removes its mark. */
export const whyNotDrained = ({ node, peers }: LockReading, { id, drain, grantedAt }: Lock): Finding[] => {
  // A boot starts those with `onboot` again.
  const mayRun = grantedAt === null ? [] : (drain?.stopped ?? []).map((guest) => guest.id);
  const ofNode = (own: ReadNode): Finding[] => [
    ...whyBusy(own),
    ...whyHaHasNotLeft(own),
    ...own.running.filter((guestId) => !mayRun.includes(guestId)).map((guestId) => guestStays(own.name, guestId)),
  ];
  return [
    ...(node ? ofNode(node) : []),
    ...peers.flatMap((peer) => [...whyNotOnline(peer), ...unsettledGuests(peer)]),
    ...peers.filter(({ mark }) => mark?.lockId !== id).map(({ name }) => error('lock_mark_missing', name)),
  ];
};

/** For an owner who asks again while the node reboots. Any other reason may then only follow from the reboot. */
export const whyRebooting = ({ node, faults }: LockReading, { nodeName }: Lock): Finding[] => {
  if (!node) return [error('node_not_back', nodeName, { reason: 'away' })];
  const isUnsettled = faults.some(({ code, subject }) => code === 'host_going_down' && subject === nodeName);
  return isUnsettled ? [error('node_not_back', nodeName, { reason: 'unsettled' })] : [];
};

/** That a node is online proves no reboot. */
export const whyNotRebooted = ({ node }: LockReading, { reboots, grantedAt, drain }: Lock): Finding[] =>
  node && reboots && grantedAt !== null && node.bootId === drain?.bootId
    ? [error('node_not_back', node.name, { reason: 'same-boot' })]
    : [];

/** A rule with `failback` makes HA try for ever to bring a guest back. */
const failingToReturn = ({ ha, running }: ReadNode): number[] =>
  (ha?.failedMoves ?? []).map(({ id }) => id).filter((id) => running.includes(id));

/** After the maintenance mode. It does not wait for HA's guests to be back: some never are. */
export const whyNotSettled = (reading: LockReading): Finding[] =>
  nodesIn(reading).flatMap((one) => [
    ...whyBusy(one),
    ...whyNotOnline(one),
    ...unsettledGuests(one, one === reading.node ? [] : failingToReturn(one)),
  ]);

/** Before the release. */
export const whyNotBack = (reading: LockReading, lock: Lock): Finding[] => {
  const isOff = ({ guests, running }: ReadNode, id: number): boolean => guests.includes(id) && !running.includes(id);
  const notStarted = nodesIn(reading).flatMap((one) =>
    (lock.drain?.stopped ?? []).filter(({ id }) => isOff(one, id)).map(({ id }) => notRunning(one.name, id)),
  );
  return [...whyNotRebooted(reading, lock), ...whyNotSettled(reading), ...notStarted];
};

export const notRunning = (node: string, guestId: number): Finding =>
  error('guest_not_running', node, { guestId, node });

/** Only a warning, because a person may have stopped them. The failure of the node that they were on stops them too. */
export const movedGuestsOff = (reading: LockReading, { drain }: Lock): Finding[] =>
  nodesIn(reading).flatMap(({ name, guests, running }) =>
    (drain?.moved ?? [])
      .filter(({ id }) => guests.includes(id) && !running.includes(id))
      .map(({ id }): Finding => ({ ...notRunning(name, id), severity: 'warning' })),
  );

/** Only a warning, because they run where they are. */
export const guestsLeftBehind = ({ peers }: LockReading, { nodeName, drain }: Lock): Finding[] =>
  peers.flatMap((peer) => {
    const moved = (drain?.moved ?? []).map(({ id }) => id).filter((id) => peer.guests.includes(id));
    return [...moved, ...failingToReturn(peer)].map((guestId) =>
      warning('guest_not_returned', nodeName, { guestId, runsOn: peer.name }),
    );
  });
