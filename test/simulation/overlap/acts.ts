import type { Site } from '../../quiet/fleet.ts';
import type { Machine } from '../model/machine.ts';
import type { Node } from '../model/node.ts';
import { pause } from '../model/time.ts';
import type { SimulatedFleet } from '../simulated-fleet.ts';
import { stallService } from '../virtual-time.ts';
import type { KindName } from './kinds.ts';
import { MOST_SECONDS_APART } from './plan.ts';
import type { Span } from './spans.ts';

export interface Maintenance extends Span {
  readonly announcedAt: number;
  readonly sites: readonly Site[];
  readonly stopsCluster: boolean;
  /** It excuses no node that is away, and no stop. */
  readonly isOfArbiter: boolean;
}

/** What Umpire was told, or went through, besides the state of the hosts. */
export interface Diary {
  readonly windows: Maintenance[];
  readonly stalls: Span[];
}

export interface Scene {
  readonly fleet: SimulatedFleet;
  readonly diary: Diary;
  readonly ms: number;
  /** Faults of the arbiter or of Umpire ignore these. */
  readonly site: Site;
  readonly node: Node;
}

type Act = (scene: Scene) => Promise<unknown>;

const hold = async (ms: number, begin: () => unknown, end: () => unknown): Promise<void> => {
  await Promise.all([begin(), pause(ms)]);
  await end();
};

/** A host without power cannot have the fault, and a boot repairs it. */
const holdOn = async (host: Machine, ms: number, begin: () => unknown, end: () => unknown): Promise<void> => {
  const { boot } = host;
  const isUp = (): boolean => host.isOn && host.boot === boot && !boot.wasShutDown;
  if (isUp() && Date.now() - boot.start > 5_000) await hold(ms, begin, () => isUp() && end());
};

const stopUnit = (host: Machine, unit: string, ms: number): Promise<void> =>
  holdOn(
    host,
    ms,
    () => host.run(`systemctl stop ${unit}`),
    () => host.run(`systemctl start ${unit}`),
  );

const crash = (host: Machine, ms: number): Promise<void> =>
  hold(
    ms,
    () => host.powerOff(),
    () => host.powerOn(),
  );

const shutDown = (host: Machine, ms: number): Promise<void> =>
  hold(
    ms,
    () => host.run('systemctl poweroff'),
    () => host.powerOn(),
  );

/** Umpire's open login ends too. While that lasts, nothing would show the fault. */
const stopSshd = (host: Machine, ms: number): Promise<void> =>
  holdOn(
    host,
    ms,
    () => Object.assign(host, { hasSshd: false, droppedLogins: host.droppedLogins + 1 }),
    () => (host.hasSshd = true),
  );

const refuseKey = (host: Machine, ms: number): Promise<void> =>
  hold(
    ms,
    () => Object.assign(host, { refusesKey: true, droppedLogins: host.droppedLogins + 1 }),
    () => (host.refusesKey = false),
  );

const unplug = (host: Machine, ms: number): Promise<void> =>
  hold(
    ms,
    () => host.cut(),
    () => host.plug(),
  );

const without = (part: 'hasLine' | 'hasLink'): Act => {
  return ({ node: { site }, ms }) =>
    hold(
      ms,
      () => (site[part] = false),
      () => (site[part] = true),
    );
};

/** The window opens up to a minute after it is announced. */
const announce = async (
  { fleet, diary, ms }: Scene,
  subject: string,
  sites: readonly Site[],
  stopsCluster = true,
): Promise<void> => {
  if (!fleet.service.isRunning) return;
  const announcedAt = Date.now();
  const from = announcedAt + fleet.world.arbiter.between(0, 60);
  const times = [`from=${new Date(from).toISOString()}`, `to=${new Date(from + ms).toISOString()}`];
  await fleet.api('POST', 'maintenance-windows', subject, ...times, 'reason=patching', `stopsCluster:=${stopsCluster}`);
  const isOfArbiter = subject.startsWith('arbiterId');
  diary.windows.push({
    announcedAt,
    from,
    to: from + ms,
    sites,
    stopsCluster: stopsCluster && !isOfArbiter,
    isOfArbiter,
  });
};

export const ACTS: Readonly<Record<KindName, Act>> = {
  'node crashes': ({ node, ms }) => crash(node, ms),
  'node is shut down': ({ node, ms }) => shutDown(node, ms),
  'corosync stops': ({ node, ms }) => stopUnit(node, 'corosync', ms),
  'device stops': ({ node, ms }) => stopUnit(node, 'corosync-qdevice', ms),
  'sshd stops': ({ node, ms }) => stopSshd(node, ms),
  'key is refused': ({ node, ms }) => refuseKey(node, ms),
  'tunnel stops': ({ node, ms }) =>
    holdOn(
      node,
      ms,
      () => node.tunnel?.stop(),
      () => node.tunnel?.start(),
    ),

  'line is away': without('hasLine'),
  'address changes': ({ node }) => node.site.changeAddress(),
  'link is cut': without('hasLink'),
  'switch is off': ({ node, ms }) => Promise.all(node.site.nodes.map((one) => unplug(one, ms))),
  'power is cut': ({ node, ms }) =>
    Promise.all([crash(node, ms), crash(node.peer, ms + node.between(0, MOST_SECONDS_APART))]),
  'qnetd stops': ({ node: { site }, ms }) => stopUnit(site.arbiter, `umpire-qnetd@${site.port}`, ms),
  'cluster has maintenance': (scene) =>
    announce(scene, `clusterId=${scene.fleet.inventory.clusterIds.get(scene.site.cluster)}`, [scene.site]),
  'node has maintenance': (scene) =>
    announce(scene, `clusterId=${scene.fleet.inventory.clusterIds.get(scene.site.cluster)}`, [scene.site], false),

  'arbiter is shut down': ({ fleet, ms }) => shutDown(fleet.second.host, ms),
  'arbiter crashes': ({ fleet, ms }) => crash(fleet.second.host, ms),
  'sshd of arbiter stops': ({ fleet, ms }) => stopSshd(fleet.second.host, ms),
  'arbiter refuses key': ({ fleet, ms }) => refuseKey(fleet.second.host, ms),
  'arbiter has maintenance': (scene) => {
    const { second, sites, inventory } = scene.fleet;
    const served = sites.filter(({ arbiter }) => arbiter === second);
    return announce(scene, `arbiterId=${inventory.arbiterIds.get(second.name)}`, served);
  },

  'Umpire stalls': ({ diary, ms }) => {
    diary.stalls.push({ from: Date.now(), to: Date.now() + ms });
    stallService(ms);
    return pause(ms);
  },
  'Umpire restarts': ({ fleet, ms }) => stopUnit(fleet.server.host, 'umpire', ms),
  'server reboots': ({ fleet, ms }) => shutDown(fleet.server.host, ms),
  'Umpire is cut off': ({ fleet, ms }) => unplug(fleet.server.host, ms),
};
