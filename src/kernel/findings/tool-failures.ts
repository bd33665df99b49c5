/** A program that asks a daemon for its state. */
interface Tool {
  readonly command: readonly string[];
  readonly daemon: string;
}

export interface FromTool {
  readonly detail: Tool;
}

export interface ToolExit extends FromTool {
  readonly exitCode: number;
  /** The first line of its error output. */
  readonly stderr?: string;
}

const KNOWN_CAUSES = {
  'corosync-too-old': 'corosync on this node is older than 2.4, so it cannot have a quorum device. Upgrade corosync.',
  'no-quorum-provider':
    'corosync on this node was started without a quorum provider, so it counts no votes. Set quorum.provider to corosync_votequorum and restart corosync; a reload is not enough.',
};

/** Why an output cannot be parsed, if that says more than the line at which it fails. */
export type KnownCause = keyof typeof KNOWN_CAUSES;

export interface UnparsedOutput extends ToolExit {
  readonly expected: string;
  readonly line?: number;
  readonly seen?: string;
  readonly reason?: KnownCause;
}

export const describeDaemonDown = ({ command, daemon }: Tool): string =>
  `${command[0]} cannot connect to ${daemon}. Check whether its unit is running, whether the SSH user has permission to query it, and what its journal contains.`;

export const describeDaemonHung = ({ command, daemon }: Tool): string =>
  `${daemon} hangs: it did not answer ${command[0]} in time. Check its journal, and whether the machine is out of memory or disk space.`;

export const describeUnparsed = ({ detail, expected, line, seen, stderr, reason }: UnparsedOutput): string => {
  if (reason) return KNOWN_CAUSES[reason];
  const where = line === undefined ? '' : ` in line ${line}`;
  const instead = seen === undefined ? '' : ` but saw "${seen}"`;
  const printed = stderr ? ` It printed this error: "${stderr}".` : '';
  return `The output of "${detail.command.join(' ')}" could not be parsed: expected ${expected}${where}${instead}.${printed} The output is ignored. Check the version and the state of the program.`;
};
