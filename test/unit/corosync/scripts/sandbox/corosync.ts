import { quoted } from '../../../../../src/platform/ssh/quoting.ts';
import type { ArbiterPresence } from '../../../../../src/votes/rules/arithmetic.ts';
import { printQuorumStatus } from '../../tools/print-quorumtool.ts';
import { world } from '../../../votes/rules/worlds.ts';
import { STATE, type Sandbox } from './sandbox.ts';

const FORMAT = { hexadecimalIds: false, decimalRingId: false, quorateIsExitCode1: false };

export interface RunningCorosync {
  readonly nodes?: number;
  /** How many of the other nodes are switched off. */
  readonly away?: number;
  readonly arbiter?: ArbiterPresence;
  readonly version?: number;
  /** Further lines of cmap, such as `quorum.two_node (u8) = 1`. */
  readonly keys?: readonly string[];
}

const filesOf = ({
  nodes = 2,
  away = 0,
  arbiter = 'up',
  version = 7,
  keys = [],
}: RunningCorosync): [path: string, text: string][] => {
  const ids = Array.from({ length: nodes }, (_, at) => at + 1);
  const down = ids.slice(nodes - away);
  const view = world({ nodeCount: nodes, down, arbiter }).nodes[0];
  if (!view || !('quorum' in view) || view.quorum.kind !== 'known') throw new Error('no view in this world');
  const members = ids.flatMap((id) => [
    `nodelist.node.${id - 1}.ring0_addr (str) = 10.0.0.${id}`,
    `runtime.members.${id}.status (str) = ${down.includes(id) ? 'left' : 'joined'}`,
  ]);
  return [
    [`${STATE}/quorum`, printQuorumStatus(view.quorum.value, FORMAT)],
    [`${STATE}/cmap`, [`totem.config_version (u64) = ${version}`, ...members, ...keys, ''].join('\n')],
  ];
};

/** Makes the host the first node of a cluster whose device casts its vote. */
export const runCorosync = (host: Sandbox, state: RunningCorosync = {}): void => {
  for (const [path, text] of filesOf(state)) host.write(path, text);
  host.start('corosync.service');
};

/** Shell code for `Sandbox.on`: the cluster changes, and all tools show that at once. */
export const changeCorosync = (state: RunningCorosync): string =>
  filesOf(state)
    .map(([path, text]) => `printf %s ${quoted(text)} >${path}`)
    .join('\n');

/** Shell code for `Sandbox.on`: the second node fails, and corosync-quorumtool still lists it. */
export const LOSE_NODE = `sed -i '/members.2.status/s/joined/left/' ${STATE}/cmap`;
