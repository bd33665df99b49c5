import type { LabHost } from '../lab/host.ts';

/*
 * Nodes on which the service has left a change unconfirmed: each has a timer that restores it. What the timers do can be
 * started by hand, so that a test does not wait for the clock.
 */

const TRACES = [
  '/etc/systemd/system/umpire-restore-*',
  '/etc/systemd/system/timers.target.wants/umpire-*',
  '/var/lib/umpire',
  '/var/lib/systemd/timers/stamp-umpire-*',
];

/** Lets the time of all timers on a node run out. Each then does its work at its next attempt. */
export const makeTimersDue = (node: LabHost): Promise<unknown> =>
  node.run('for due in /var/lib/umpire/*/due; do [ ! -e "$due" ] || echo 0 >"$due"; done');

export const restoreNow = async (node: LabHost): Promise<void> => {
  const units = await node.run('ls /etc/systemd/system');
  const name = /umpire-restore-\S+\.service/.exec(units.stdout)?.[0];
  if (name === undefined) return;
  await node.run(`echo 0 >/var/lib/umpire/${name.replace('.service', '')}/due; systemctl start ${name}`);
};

/** Restores in timer order: the followers, then the node that reloads, then those that had nothing to follow yet. */
export const restoreAll = async (nodes: readonly LabHost[]): Promise<void> => {
  for (const node of [...nodes.toReversed(), ...nodes]) await restoreNow(node);
};

/** Whether a node still has a restore timer, or anything that belongs to one. */
export const hasTimer = async (node: LabHost): Promise<boolean> => {
  const look = `ls -d ${TRACES.join(' ')} 2>/dev/null; systemctl list-units --all --no-legend "umpire-restore-*"`;
  return (await node.run(look, { allowFailure: true })).stdout.trim() !== '';
};

export const hasNoTimers = async (nodes: readonly LabHost[]): Promise<boolean> =>
  (await Promise.all(nodes.map(hasTimer))).every((found) => !found);
