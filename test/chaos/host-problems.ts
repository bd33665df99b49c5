import type { LabHost } from '../lab/host.ts';
import { viewOf } from './node-view.ts';

const DEVICE = '/etc/corosync/qdevice';
/** It runs until the off-boarding. */
const SUPPORT_UNITS = ['umpire-supervisor.service', 'umpire-stop-order.service', 'umpire-vpn-order.service'];

/** Prints what an unfinished job leaves on a node: a hold, a timer, saved texts, a second NSS database. */
const LEFTOVERS = `live=$(readlink -f ${DEVICE}/net/nssdb)
for path in ${DEVICE}/umpire-hold ${DEVICE}/umpire-side ${DEVICE}/net/nssdb.* /etc/systemd/system/umpire-restore* /var/lib/umpire/umpire-restore*; do
  [ ! -e "$path" ] || [ "$path" = "$live" ] || echo "$path"
done
systemctl list-units --plain --no-legend --state=active,activating 'umpire-*' | cut -d' ' -f1 | grep -v '^umpire-lab-'`;

/** What the nodes themselves show to be wrong with a cluster that should be healthy, with or without a device. */
export const hostProblems = async (nodes: readonly LabHost[], hasDevice: boolean): Promise<string[]> => {
  const states = await Promise.all(
    nodes.map(async (node) => ({
      view: await viewOf(node),
      config: await node.readFile('/etc/corosync/corosync.conf'),
      leftovers: (await node.run(LEFTOVERS, { allowFailure: true })).stdout
        .split('\n')
        .filter((name) => name !== '' && !(hasDevice && SUPPORT_UNITS.includes(name))),
    })),
  );
  const problems = states.flatMap(({ view, config, leftovers }) => {
    const configured = qnetdIn(config);
    const checks: [isFine: boolean, problem: string][] = [
      [view.isSettled && view.isQuorate && view.members.length === nodes.length, 'is not in a whole, quorate cluster'],
      [view.hasVote === hasDevice, hasDevice ? 'has no vote' : 'still has a vote'],
      [view.qnetd === configured, `is connected to ${view.qnetd}, but its corosync.conf names ${configured}`],
      [leftovers.length === 0, `has leftovers: ${leftovers.join(', ')}`],
    ];
    return checks.filter(([isFine]) => !isFine).map(([, problem]) => `${view.node} ${problem}`);
  });
  const hasOneConfig = new Set(states.map(({ config }) => config)).size === 1;
  return hasOneConfig ? problems : [...problems, 'corosync.conf differs between the nodes'];
};

const qnetdIn = (config: string): string | null => {
  const [, host] = /^\s*host: (\S+)$/m.exec(config) ?? [];
  const [, port = '5403'] = /^\s*port: (\d+)$/m.exec(config) ?? [];
  return host === undefined ? null : `${host}:${port}`;
};
