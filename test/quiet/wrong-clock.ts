import type { LabHost } from '../lab/host.ts';
import type { Site } from './fleet.ts';
import type { Condition } from './record.ts';

/** Of the first and the second node. They differ, so that no single offset corrects both. */
const CLOCKS_AHEAD_SECONDS = [11_820, 2_830] as const;

/**
 * libfaketime subtracts its offset from monotonic timers too. On a machine that has been up for less than that, the kernel refuses them,
 * and journald exits. Its timers only flush the journal and feed its watchdog.
 */
const WITHOUT_TIMERS = 'SystemCallFilter=~timerfd_settime:0\nWatchdogSec=0\n';

/**
 * Moves the wall clock of journald and of every new login, also after a boot. `setClockOffset` would reach PID 1 at the next boot, and would
 * move the monotonic clock too, which no wrong clock does.
 */
const setWrongClock = async (node: LabHost, aheadSeconds: number): Promise<void> => {
  const settings = [
    'LD_PRELOAD=/usr/$LIB/faketime/libfaketime.so.1',
    `FAKETIME=+${aheadSeconds}`,
    'FAKETIME_DONT_FAKE_MONOTONIC=1',
  ];
  const dropIn = `[Service]\nEnvironment=${settings.join(' ')}\n${WITHOUT_TIMERS}`;
  await node.writeFile('/etc/systemd/system/systemd-journald.service.d/clock.conf', dropIn);
  await node.writeFile('/etc/environment', `${settings.join('\n')}\n`);
  // The new tunnel makes Umpire log in again.
  await node.run('systemctl daemon-reload && systemctl restart systemd-journald umpire-tunnel');
};

/** @returns a condition that lasts to the end of the run. It names no host, so that a message which blames one is still false */
export const setWrongClocks = async ({ customer, nodes }: Site<LabHost>): Promise<Condition> => {
  const from = Date.now();
  for (const index of [0, 1] as const) await setWrongClock(nodes[index], CLOCKS_AHEAD_SECONDS[index]);
  return { state: 'wrong-clock', hosts: [], customers: [customer], from, until: null };
};
