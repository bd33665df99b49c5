import type { ToolOutput } from '../../kernel/tool-output.ts';
import { ringId } from './printed-values.ts';
import type { RingId } from './tool.ts';

/** The nodes that were shut down, as opposed to lost. It holds for this ring only: in any other, they may have been back. */
export interface CleanDepartures {
  readonly ringId: RingId;
  readonly nodeIds: readonly number[];
}

/** `memb_state_operational_enter` in totemsrp.c logs the first two, `message_handler_req_exec_cfg_shutdown` in cfg.c the third. */
const MEMBERSHIP =
  /A new membership \((\S+)\) was formed\. Members(?<joined> joined:[ \d]+?)?(?: left:(?<left>[ \d]+))?$/;
const FAILED = /Failed to receive the leave message\. failed:([ \d]+)$/;
const ANNOUNCED = /Node (\d+) was shut down by sysadmin$/;

const idsIn = (text = ''): number[] => text.split(' ').filter(Boolean).map(Number);

/** Which of the nodes that have left sent their leave message. corosync names only the others, in its very next line. */
const withLeaveMessage = (left: readonly number[], nextLine: string | undefined): readonly number[] => {
  if (nextLine === undefined) return [];
  const failed = idsIn(FAILED.exec(nextLine)?.[1]);
  return left.filter((id) => !failed.includes(id));
};

/**
 * Reads the output of `membership_log`. A node has left cleanly if it sent its leave message, or, because that single packet may be
 * lost, announced its shutdown. Any join voids what came before: the absent nodes may have run together with the one that joins.
 * @returns null if no node is proven to have left cleanly
 */
export const cleanDeparturesIn = ({ stdout }: ToolOutput): CleanDepartures | null => {
  const lines = stdout.trim().split('\n');
  let ring: RingId | undefined;
  let announced: number[] = [];
  let nodeIds: number[] = [];
  for (const [at, line] of lines.entries()) {
    announced.push(...idsIn(ANNOUNCED.exec(line)?.[1]));
    const change = MEMBERSHIP.exec(line);
    if (!change) continue;
    ring = ringId(change[1] ?? '');
    const left = idsIn(change.groups?.['left']);
    const sent = withLeaveMessage(left, lines[at + 1]);
    const clean = left.filter((id) => sent.includes(id) || announced.includes(id));
    nodeIds = change.groups?.['joined'] ? [] : [...nodeIds.filter((id) => !left.includes(id)), ...clean];
    announced = [];
  }
  return ring && nodeIds.length > 0 ? { ringId: ring, nodeIds } : null;
};
