import type { LabHost } from '../lab/host.ts';
import { CONF } from './hand-edits.ts';

/** Reads what it needs from a node before a job. @returns a Perl expression that is true once the moment has come */
export type Moment = (node: LabHost) => Promise<string>;

export const fileHasChanged: Moment = async (node) => {
  await node.run(`cp ${CONF} /run/before`);
  return `text('${CONF}') ne text('/run/before')`;
};

export const deviceHasEnded: Moment = async (node) => {
  const { stdout } = await node.run('systemctl show --value -p MainPID corosync-qdevice');
  return `!-e '/proc/${stdout.trim()}'`;
};

const TEXT = 'sub text { open my $file, "<", shift; local $/; <$file> }';

/** Checks a Perl expression on a node every 20 ms. A shell would start a hundred processes a second for that. */
export const untilTrueOn = (node: LabHost, expression: string): Promise<unknown> =>
  node.run(['perl', '-e', `${TEXT} select undef, undef, undef, 0.02 until ${expression}`], { timeoutMs: 300_000 });

/** A survivor notes by itself that it has the newest data, which changes its files. */
export const untilLastMembersNoted = (node: LabHost): Promise<unknown> =>
  untilTrueOn(node, "-s '/var/lib/umpire-supervisor/last-members'");

/** @returns what waits until each of the nodes has reached one of the moments */
export const watchFor = async (
  nodes: readonly LabHost[],
  ...moments: readonly Moment[]
): Promise<() => Promise<unknown>> => {
  const expressionFor = async (node: LabHost) => (await Promise.all(moments.map((read) => read(node)))).join(' or ');
  const watches = await Promise.all(nodes.map(async (node) => ({ node, expression: await expressionFor(node) })));
  return () => Promise.all(watches.map(({ node, expression }) => untilTrueOn(node, expression)));
};

/** Stops the next run of a program whose arguments match a shell pattern, until `work` is done. */
export const pausing = async (node: LabHost, program: string, pattern: string) => {
  const path = `/usr/local/sbin/${program}`;
  const pause = `case "$*" in ${pattern}) : >/run/paused; while [ -e /run/paused ]; do sleep 0.05; done ;; esac`;
  await node.writeFile(path, `#!/bin/sh\n${pause}\nexec /usr/bin/${program} "$@"\n`, 0o755);
  return async (work: () => Promise<unknown>): Promise<void> => {
    await untilTrueOn(node, "-e '/run/paused'");
    await work();
    await node.run(`rm -f ${path} /run/paused`);
  };
};
