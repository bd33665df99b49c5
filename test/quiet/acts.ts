import { setTimeout as pause } from 'node:timers/promises';
import { INSTALL, PACKAGE } from '../e2e/unpacked-package.ts';
import type { HostControls } from '../lab/controls.ts';
import { upgrade } from '../lab/upgrade.ts';
import { BUDGET, TOO_MANY_BREAKS } from './budget.ts';
import {
  arbiterOff,
  cleanShutdown,
  crash,
  darkSite,
  holdFor,
  lineAway,
  lostQuorum,
  newAddress,
  secondQnetd,
  stoppedCorosync,
  stoppedDevice,
  stoppedQnetd,
  switchAway,
  unseen,
  upgraded,
  type Hold,
} from './disturbances.ts';
import { untilWhole, type Arbiter, type Fleet, type Site } from './fleet.ts';
import { BREAKS_IN_A_ROW, RETURN_APART_SECONDS, SECONDS_BETWEEN_BREAKS, type KindName } from './kinds.ts';
import type { PlayedEvent } from './record.ts';

export interface Scene {
  readonly fleet: Fleet;
  readonly event: PlayedEvent;
  readonly seconds: number;
  /** Events that concern all sites ignore this and the rest. */
  readonly site: Site;
  readonly node: HostControls;
  readonly peer: HostControls;
  readonly hold: Hold;
}

type Act = (scene: Scene) => Promise<unknown>;

/** How long a first event has lasted when a second fault strikes. */
const HEAD_START_SECONDS = 40;

/** Long enough for the devices to have lost their vote. */
const OFFLINE_SECONDS = 30;

const cutLine: Act = ({ fleet, site, hold, seconds }) => hold(lineAway(fleet, site), seconds);
const switchNodeOff: Act = ({ node, hold, seconds }) => hold(cleanShutdown(node), seconds);
const stopCorosync: Act = ({ node, hold, seconds }) => hold(stoppedCorosync(node), seconds);
const stopDevice: Act = ({ node, hold, seconds }) => hold(stoppedDevice(node), seconds);
const stopQnetd: Act = async ({ site, hold, seconds }) => hold(await stoppedQnetd(site), seconds);
const loseQuorum: Act = async ({ peer, hold, seconds }) => hold(await lostQuorum(peer), seconds);

const switchOff = (arbiter: Arbiter, { fleet, event, seconds }: Scene): Promise<void> => {
  const sites = fleet.sites.filter((site) => site.arbiter === arbiter);
  return holdFor(event, sites)(arbiterOff(arbiter), seconds);
};

const runJob = async ({ fleet, site }: Scene, ...args: readonly string[]): Promise<void> => {
  await fleet.umpire('wait', site.cluster);
  await fleet.umpire(...args, '--yes');
};

const moveAndReturn: Act = async (scene) => {
  const { cluster, customer, arbiter, otherArbiter } = scene.site;
  await scene.fleet.umpire('prepare', otherArbiter.name, '--customer', customer, '--yes');
  for (const { name } of [otherArbiter, arbiter]) await runJob(scene, 'move', cluster, '--to', name);
};

const breakLine = async (scene: Scene, times: number): Promise<void> => {
  for (let count = 0; count < times; count += 1) {
    await cutLine(scene);
    await pause(SECONDS_BETWEEN_BREAKS * 1_000);
  }
};

const SLOW_START = '/etc/systemd/system/corosync.service.d/slow-start.conf';

const cutPower: Act = async ({ site, node, peer, hold, seconds }) => {
  // A real node takes some seconds to start corosync, and Umpire can read it meanwhile.
  await node.writeFile(SLOW_START, '[Service]\nExecStartPre=/bin/sleep 4\n');
  await Promise.all([
    hold(darkSite(site), 0, () => hold(unseen(crash(node)), seconds)),
    hold(unseen(crash(peer)), seconds + RETURN_APART_SECONDS),
  ]);
};

/** Nothing here is announced to Umpire. */
export const ACTS: Readonly<Record<KindName, Act>> = {
  'new address': ({ fleet, site, hold }) => hold(newAddress(fleet, site), 0),
  'line away': cutLine,
  'router restarts': ({ fleet, site, hold, seconds }) =>
    hold(lineAway(fleet, site), seconds, () => fleet.lab.site(site.name).changeAddress()),
  'node reboots': switchNodeOff,
  'corosync restarts': stopCorosync,
  'device restarts': stopDevice,
  'qnetd restarts': stopQnetd,
  'corosync is upgraded': ({ site, node, hold }) => hold(upgraded(site, node, 'corosync'), 0),
  'device is upgraded': ({ site, node, hold }) => hold(upgraded(site, node, 'corosync-qdevice'), 0),
  'both nodes are patched': async ({ site, node, peer, hold, seconds }) => {
    for (const host of [node, peer]) {
      await hold(upgraded(site, host, 'corosync-qdevice', 'corosync'), 0);
      await hold(cleanShutdown(host), seconds / 2);
      await untilWhole(site.nodes);
    }
  },
  'certificates are rotated': (scene) => runJob(scene, 'rotate', scene.site.cluster),
  'certificate of qnetd is rotated': (scene) =>
    runJob(scene, 'rotate', scene.site.arbiter.name, '--customer', scene.site.customer),
  'cluster moves and returns': moveAndReturn,
  'cluster moves with a firewall': async (scene) => {
    const firewall = ['firewall', scene.site.arbiter.name, '--customer', scene.site.customer];
    await runJob(scene, ...firewall);
    await moveAndReturn(scene);
    await runJob(scene, ...firewall, '--off');
  },
  'qnetd is upgraded': async ({ fleet }) => {
    await upgrade(fleet.second.host, 'corosync-qnetd');
    // Umpire needs a reading to know which of them still run the old program.
    await pause(15_000);
    await fleet.umpire('rotate', fleet.second.name, '--outdated', '--yes');
  },
  'arbiter reboots': (scene) => switchOff(scene.fleet.second, scene),
  'server reboots': (scene) => switchOff(scene.fleet.server, scene),
  'Umpire restarts': ({ fleet }) => fleet.server.host.run('systemctl restart umpire'),
  'Umpire is upgraded': ({ fleet }) =>
    fleet.server.host.run(`sed -i 's/"version": "/&9/' ${PACKAGE}/dist/package.json && ${INSTALL}`, {
      timeoutMs: 600_000,
    }),

  'quorum is lost': (scene) =>
    scene.hold(stoppedDevice(scene.peer), 0, () => scene.hold(crash(scene.node), 0, () => loseQuorum(scene))),
  'two votes': async ({ site, node, hold, seconds }) => hold(await secondQnetd(site, node), seconds),
  'node crashes': ({ node, hold, seconds }) => hold(crash(node), seconds),
  'line stays away': cutLine,
  'node stays off': switchNodeOff,
  'corosync stays stopped': stopCorosync,
  'device stays stopped': stopDevice,
  'qnetd stays stopped': stopQnetd,
  'arbiter stays off': (scene) => switchOff(scene.fleet.second, scene),
  'quorum is lost during a reboot': (scene) =>
    scene.hold(cleanShutdown(scene.node), 0, async () => {
      await pause(HEAD_START_SECONDS * 1_000);
      await scene.hold(stoppedDevice(scene.peer), 0, () => loseQuorum(scene));
    }),
  'node crashes while its device is stopped': async ({ node, hold, seconds }) => {
    await hold({ ...stoppedDevice(node), end: undefined }, HEAD_START_SECONDS);
    await hold(crash(node), seconds);
  },
  'breaks keep coming': async (scene) => {
    const harmless = TOO_MANY_BREAKS - 1;
    await breakLine(scene, harmless);
    await scene.hold({ state: 'repeated-breaks', hosts: scene.site.nodes }, BUDGET['repeated-breaks'].due, () =>
      breakLine(scene, BREAKS_IN_A_ROW - harmless),
    );
  },

  'switch restarts': ({ site, hold, seconds }) => hold(switchAway(site), seconds),
  'power is cut': cutPower,
  'power stays away': cutPower,
  'UPS shuts both nodes down': ({ site, hold, seconds }) =>
    hold(darkSite(site), 0, () => Promise.all(site.nodes.map((node) => hold(unseen(cleanShutdown(node)), seconds)))),
  'node dies while the site is offline': ({ fleet, site, node, hold, seconds }) =>
    hold(lineAway(fleet, site), 0, async () => {
      await pause(OFFLINE_SECONDS * 1_000);
      await hold(unseen(crash(node)), seconds);
      await pause(10_000);
    }),
  'node is reset': ({ node, hold, seconds }) => hold(unseen(crash(node)), seconds),
};
