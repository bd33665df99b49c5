import { quorumtool, type QuorumStatus } from '../../../corosync/tools/quorumtool.ts';
import type { ToolReading } from '../../../corosync/tools/tool.ts';
import { answer, section, type Sections } from '../../../corosync/facts/sections.ts';
import { signOf, signsOf, type Sign } from '../../../corosync/facts/signs.ts';
import { startObstaclesIn, type StartObstacle } from '../../../corosync/facts/start-needs.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { viewsDiffer } from './cluster-gates.ts';
import { NO_FINDINGS, withoutNulls, ofNode, type Gate, type GatedNode } from './gate.ts';
import { goingDown, otherUmpire, signsUnknown } from './host-gates.ts';
import { beingEdited, corosyncDown, corosyncHung, membershipFinding, quorateFinding } from './node-gates.ts';
import { whyUnreachable, type Found } from './situation.ts';

/** The state of a node right before a step that can affect quorum. */
export interface NodeGlance {
  readonly quorum: ToolReading<QuorumStatus>;
  /** SHA-256 of corosync.conf in hexadecimal; null if it cannot be read. */
  readonly config: string | null;
  readonly signs: readonly Sign[] | null;
  /** What would keep the device from starting again. */
  readonly startObstacles?: readonly StartObstacle[];
}

export interface GlancedNode extends GatedNode {
  readonly found: Found<NodeGlance>;
}

/** Parses the output of `src/corosync/scripts/look-gates.sh`. */
export const nodeGlance = (sections: Sections, subject: string): NodeGlance => ({
  quorum: quorumtool.parse(section(sections, 'quorum'), subject),
  config: /^([0-9a-f]{64}) /.exec(answer(sections, 'hash') ?? '')?.[1] ?? null,
  signs: signsOf(sections, { quorum: 'corosync' }),
  startObstacles: startObstaclesIn(sections, 'unitNeeds'),
});

/** Whether corosync on the node counts the vote of the device. */
export const hasVote = ({ found }: Pick<GlancedNode, 'found'>): boolean =>
  'facts' in found && found.facts.quorum.kind === 'known' && (found.facts.quorum.value.device?.votes ?? 0) > 0;

interface Glanced extends GatedNode {
  readonly glance: NodeGlance;
}

interface Known extends GatedNode {
  readonly status: QuorumStatus;
}

/** Conditions that must still hold for all nodes right before a step that can affect quorum. */
export type StepGate = Gate<[nodes: readonly GlancedNode[]]>;

const seen = (nodes: readonly GlancedNode[]): readonly Glanced[] =>
  nodes.flatMap(({ id, address, found }) => ('facts' in found ? [{ id, address, glance: found.facts }] : []));

const known = (nodes: readonly GlancedNode[]): readonly Known[] =>
  seen(nodes).flatMap(({ id, address, glance: { quorum } }) =>
    quorum.kind === 'known' ? [{ id, address, status: quorum.value }] : [],
  );

/** Checks those of the nodes that `select` returns. */
const each = <T extends Glanced | Known>(
  nodes: readonly GlancedNode[],
  select: (nodes: readonly GlancedNode[]) => readonly T[],
  check: (node: T) => Finding | null,
): Finding[] => select(nodes).flatMap((node) => ofNode(node, nodes, withoutNulls([check(node)])));

/** Why a node's state is unknown, or null. */
const viewFinding = ({ address, glance: { quorum, signs } }: Glanced): Finding | null => {
  if (quorum.kind === 'known') return null;
  if (signOf(signs, 'hung', 'corosync')) return corosyncHung(address);
  return quorum.kind === 'down' ? corosyncDown(address) : { ...quorum.finding, subject: address };
};

const votesFinding = ({ address, status: { members, quorum } }: Known): Finding | null => {
  const votes = members.reduce((sum, member) => sum + member.votes, 0);
  if (votes >= quorum) return null;
  return error('votes_missing', address, { votes, quorum });
};

export const STEP_GATES: readonly StepGate[] = [
  {
    because: 'a node that cannot be reached may be down',
    check: (nodes) => nodes.flatMap((node) => ofNode(node, nodes, whyUnreachable(node))),
  },
  {
    because: 'if a node’s state cannot be read, it cannot be assumed to be healthy',
    check: (nodes) => each(nodes, seen, viewFinding),
  },
  {
    because: 'what a node did not report may be a reason against the step',
    check: (nodes) =>
      each(nodes, seen, ({ address, glance }) => (glance.signs === null ? signsUnknown(address) : null)),
  },
  {
    because: 'a cluster without quorum must not be changed',
    check: (nodes) => each(nodes, known, ({ address, status }) => quorateFinding(status, address)),
  },
  {
    because: 'all nodes must still be online, because the others may have no vote to spare',
    check: (nodes) => each(nodes, known, ({ address, status }) => membershipFinding(status, address, nodes.length)),
  },
  {
    because: 'for a moment, nodes of two partitions may each count all votes',
    check: (nodes) => {
      const rings = new Set(known(nodes).map(({ status }) => JSON.stringify(status.ringId)));
      return rings.size > 1 ? nodes.slice(0, 1).map(({ address }) => viewsDiffer(address)) : NO_FINDINGS;
    },
  },
  {
    because:
      'the votes of the nodes alone must be enough for quorum, whatever the step does to the device (invariant 2)',
    check: (nodes) => each(nodes, known, votesFinding),
  },
  {
    because: 'a reload reads the file on every node, so different files would split the cluster (invariant 12)',
    check: (nodes) => {
      const texts = new Set(seen(nodes).map(({ glance }) => glance.config));
      const [first] = nodes;
      if (!first || (texts.size <= 1 && !texts.has(null))) return NO_FINDINGS;
      return [error('configs_differ', first.address, { duringJob: true })];
    },
  },
  {
    because: 'someone else is about to change the same file, and their change wins',
    check: (nodes) =>
      each(nodes, seen, ({ address, glance }) => beingEdited(signOf(glance.signs, 'editing')?.detail, address)),
  },
  {
    because: 'a node that goes down takes its vote with it in the middle of the step',
    check: (nodes) =>
      each(nodes, seen, ({ address, glance }) => goingDown(signOf(glance.signs, 'going-down')?.detail, address)),
  },
  {
    because: 'two installations of Umpire know nothing of each other’s jobs',
    check: (nodes) =>
      each(nodes, seen, ({ address, glance }) => otherUmpire(signOf(glance.signs, 'other-umpire')?.detail, address)),
  },
];

/** Why a step that can affect quorum must not take effect now. */
export const stepFindings = (nodes: readonly GlancedNode[]): Finding[] =>
  STEP_GATES.flatMap((gate) => gate.check(nodes));

/**
 * Why such a step cannot be undone on one node now. An undo has to clean up a half-finished change, so it requires only that this node
 * keeps quorum with the votes of the nodes alone (invariants 2 and 4). Where corosync does not run, there is no quorum to lose.
 */
export const undoFindings = (node: GlancedNode): Finding[] => {
  if ('unreachable' in node.found) return [node.found.unreachable];
  const { quorum } = node.found.facts;
  if (quorum.kind === 'down') return [];
  const views = [node];
  return [...each(views, seen, viewFinding), ...each(views, known, votesFinding)];
};
