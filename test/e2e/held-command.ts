import type { LabHost } from '../lab/host.ts';
import { untilTrueOn } from './node-moments.ts';

export interface HeldCommand {
  /** Resolves when a job runs the command. */
  readonly reached: () => Promise<unknown>;
  /** Lets that run fail, and puts the real program back. */
  readonly fail: () => Promise<unknown>;
}

/** Makes a program hang if its arguments match a shell pattern, to stop a job in the middle of a step. */
const hold = async (host: LabHost, program: string, pattern: string): Promise<HeldCommand> => {
  await host.run(`mv ${program} /root/held-program`);
  const script = [
    '#!/bin/sh',
    `case "$*" in ${pattern}) ;; *) exec /root/held-program "$@" ;; esac`,
    // The shell reports the end of `sleep` first, and nobody reads that any more.
    "trap '' PIPE; trap ': >/run/told-to-end; exit 143' TERM",
    ': >/run/held',
    'while [ -e /run/held ]; do sleep 0.1; done',
    'exit 1\n',
  ];
  await host.writeFile(program, script.join('\n'), 0o755);
  return {
    reached: () => untilTrueOn(host, "-e '/run/held'"),
    fail: () => host.run(`mv /root/held-program ${program} && rm -f /run/held`),
  };
};

export const holdReload = (node: LabHost): Promise<HeldCommand> => hold(node, '/usr/sbin/corosync-cfgtool', '*');
export const holdDeviceStart = (node: LabHost): Promise<HeldCommand> =>
  hold(node, '/usr/bin/systemctl', "'start corosync-qdevice.service'");

/* In a hand-over, both of these happen while the node's device is held: before the new side is stored, and after that. */
export const holdEndOfHold = (node: LabHost): Promise<HeldCommand> =>
  hold(node, '/usr/bin/systemctl', "'stop corosync-qdevice.service'");
export const holdDatabaseSwap = (node: LabHost): Promise<HeldCommand> => hold(node, '/usr/bin/ln', '*/net/nssdb*');
