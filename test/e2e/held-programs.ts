import type { LabHost } from '../lab/host.ts';
import { onEach } from './hand-edits.ts';

const LOGS = '/run/started-programs';
const SHELL = '/usr/local/bin/sh';
/** A round of waiting for the killed device, or for corosync's token. How many there are depends on the machine. */
const WAITING = /(systemctl|timeout corosync-cmapctl date) sleep /g;
/** systemd restarts a killed device after 100 ms. If the order to stop it comes later, the hold refuses that one start. */
const REFUSED_START = /(?<= sh )(test )?sh (stat )?(grep )?(?=test test sh )/;
/** With these variables, the dynamic linker names each program that it starts (ld.so(8)). */
const logTo = (name: string): string => `LD_DEBUG=files LD_DEBUG_OUTPUT=${LOGS}/${name}`;

/** Each script that changes the host gets logs of its own, which are named after the time of its start. */
const LOGGING_SHELL = `#!/bin/sh
case "$*" in '-s -- cluster-'* | '-s -- instance-'*)
  at=$(date +%s%3N)
  echo "$at $*" >>${LOGS}/scripts
  export ${logTo('$at')}
esac
exec /bin/sh "$@"
`;

/**
 * The programs that each host starts in the one hand-over of `work`: in its scripts from the first hold to the last release, and on
 * a node also in the unit of the device. Unlike the time that they take, they do not depend on the machine.
 */
export const programsWhileHeld = async (
  hosts: readonly LabHost[],
  work: () => Promise<unknown>,
): Promise<string[][]> => {
  await onEach(hosts, async (host) => {
    await host.run(`mkdir ${LOGS}${host.cluster ? ` && systemctl set-environment ${logTo('units')}` : ''}`);
    await host.writeFile(SHELL, LOGGING_SHELL, 0o755);
  });
  await work().finally(() =>
    onEach(hosts, (host) => host.run(`rm ${SHELL} && systemctl unset-environment LD_DEBUG LD_DEBUG_OUTPUT`)),
  );
  const scripts = (await onEach(hosts, (host) => host.readFile(`${LOGS}/scripts`))).join('').split('\n').toSorted();
  const held = scripts.slice(
    scripts.findIndex((script) => script.includes(' hold ')),
    scripts.findLastIndex((script) => script.includes(' release ')) + 1,
  );
  const logs = new Set(['units', ...held.map((script) => script.split(' ', 1).join(''))]);
  return onEach(hosts, async (host) => {
    const { stdout } = await host.run(`cd ${LOGS} && grep 'transferring control: ' $(ls -v)`);
    const started = [...stdout.matchAll(/^(\w+)\.\d+:.*[ /](\S+)$/gm)];
    const programs = started.flatMap(([, log = '', program = '']) => (logs.has(log) ? program : []));
    return programs.join(' ').replaceAll(WAITING, '').replace(REFUSED_START, '').split(' ');
  });
};
