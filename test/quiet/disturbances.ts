import { setTimeout as pause } from 'node:timers/promises';
import type { HostControls } from '../lab/controls.ts';
import { upgrade } from '../lab/upgrade.ts';
import { until } from '../lab/waiting.ts';
import type { State } from './budget.ts';
import { untilWhole, type Arbiter, type Fleet, type Site } from './fleet.ts';
import type { Condition, PlayedEvent } from './record.ts';

/** How to bring a condition about, and how to end it. */
export interface Disturbance {
  readonly state: State;
  readonly hosts: readonly { readonly name: string }[];
  readonly isUnseen?: true;
  readonly begin?: () => Promise<unknown>;
  readonly end?: () => Promise<unknown>;
}

/** Keeps a disturbance up for at least so many seconds, and records it. */
export type Hold = (disturbance: Disturbance, seconds: number, meanwhile?: () => Promise<unknown>) => Promise<void>;

export const holdFor =
  (event: PlayedEvent, sites: readonly Site[]): Hold =>
  async ({ hosts, begin, end, ...what }, seconds, meanwhile) => {
    const condition: Condition = {
      ...what,
      hosts: hosts.map(({ name }) => name),
      customers: sites.map(({ customer }) => customer),
      from: Date.now(),
      until: null,
    };
    event.conditions.push(condition);
    await begin?.();
    condition.begunAt = Date.now();
    await Promise.all([pause(Math.max(0, condition.from + seconds * 1_000 - Date.now())), meanwhile?.()]);
    await end?.();
    condition.until = Date.now();
  };

export const crash = (node: HostControls): Disturbance => ({
  state: 'crashed',
  hosts: [node],
  begin: () => node.powerOff(),
  end: () => node.powerOn(),
});

const shutDown = async (host: HostControls): Promise<void> => {
  await host.run('systemctl poweroff', { allowFailure: true });
  await until(`${host.name} has shut down`, async () => (await host.pid()) === null, { withinMs: 180_000 });
  // Its network namespace would still answer.
  await host.cut();
};

export const cleanShutdown = (node: HostControls): Disturbance => ({
  state: 'shut-down',
  hosts: [node],
  begin: () => shutDown(node),
  end: () => node.powerOn(),
});

export const arbiterOff = (arbiter: Arbiter): Disturbance => ({
  state: 'arbiter-off',
  hosts: [arbiter],
  begin: () => shutDown(arbiter.host),
  end: () => arbiter.host.powerOn(),
});

const stopped = (host: HostControls, unit: string): Pick<Disturbance, 'begin' | 'end'> => ({
  begin: () => host.run(['systemctl', 'stop', unit]),
  end: () => host.run(['systemctl', 'start', unit]),
});

export const stoppedCorosync = (node: HostControls): Disturbance => ({
  state: 'corosync-stopped',
  hosts: [node],
  ...stopped(node, 'corosync'),
});

export const stoppedDevice = (node: HostControls): Disturbance => ({
  state: 'device-stopped',
  hosts: [node],
  ...stopped(node, 'corosync-qdevice'),
});

const portOf = async ({ nodes: [node] }: Site): Promise<string> =>
  /^\s*port: (\d+)$/m.exec(await node.readFile('/etc/corosync/corosync.conf'))?.[1] ?? '';

export const stoppedQnetd = async (site: Site): Promise<Disturbance> => ({
  state: 'qnetd-stopped',
  hosts: [site.arbiter],
  ...stopped(site.arbiter.host, `umpire-qnetd@${await portOf(site)}`),
});

/** The device comes back by itself. */
export const upgraded = ({ nodes }: Site, node: HostControls, ...packages: readonly string[]): Disturbance => ({
  state: packages.includes('corosync') ? 'corosync-stopped' : 'device-stopped',
  hosts: [node],
  begin: () => upgrade(node, ...packages),
  end: () => untilWhole(nodes),
});

export const lineAway = ({ lab, server, second }: Fleet, { name, isDirect, nodes }: Site): Disturbance => {
  const sides = [nodes.map((node) => node.name), [server.host.name, second.host.name]] as const;
  return {
    state: 'line-away',
    hosts: nodes,
    begin: () => (isDirect ? lab.partition(...sides) : lab.network.setPort(`${name}-gw`, 'cut')),
    end: () => (isDirect ? lab.rejoin(...sides) : lab.network.setPort(`${name}-gw`, 'up')),
  };
};

export const unseen = (disturbance: Disturbance): Disturbance => ({ ...disturbance, isUnseen: true });

/** It does nothing itself, and lasts while no node of the site can answer. */
export const darkSite = ({ nodes }: Site): Disturbance => ({ state: 'site-dark', hosts: nodes });

export const switchAway = (site: Site): Disturbance => ({
  ...darkSite(site),
  begin: () => Promise.all(site.nodes.map((node) => node.cut())),
  end: () => Promise.all(site.nodes.map((node) => node.plug())),
});

export const newAddress = ({ lab }: Fleet, { name, nodes }: Site): Disturbance => ({
  state: 'line-away',
  hosts: nodes,
  begin: () => lab.site(name).changeAddress(),
});

/** Waits until the node has noticed: a node that has just died costs the quorum only some seconds later. */
export const lostQuorum = async (node: HostControls): Promise<Disturbance> => {
  const isInquorate = async (): Promise<boolean> =>
    /^Quorate: +No$/m.test((await node.run('corosync-quorumtool -s', { allowFailure: true })).stdout);
  await until(`${node.name} has lost its quorum`, isInquorate, { withinMs: 90_000, everyMs: 500 });
  return { state: 'no-quorum', hosts: [] };
};

/** One node dials a second qnetd with the same CA, like the old host after a promotion. */
export const secondQnetd = async (site: Site, node: HostControls): Promise<Disturbance> => {
  const port = await portOf(site);
  const otherPort = String(Number(port) + 1_000);
  const unit = `second-qnetd-${port}`;
  const files = `nss_db_dir=/var/lib/umpire-qnetd/${port}/nssdb,lock_file=/run/${unit}.pid,local_socket_file=/run/${unit}.sock`;
  const dial = (to: string): Promise<unknown> =>
    node.run(`corosync-cmapctl -s quorum.device.net.port str ${to} && systemctl restart corosync-qdevice`);
  await site.arbiter.host.run(`systemd-run -q --collect --unit ${unit} corosync-qnetd -f -p ${otherPort} -S ${files}`);
  return {
    state: 'two-votes',
    hosts: site.nodes,
    begin: () => dial(otherPort),
    end: async () => {
      await dial(port);
      await site.arbiter.host.run(['systemctl', 'stop', unit]);
    },
  };
};
