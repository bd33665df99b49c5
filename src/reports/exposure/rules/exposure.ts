import type { Finding } from '../../../kernel/finding.ts';
import type { Presence, State } from '../../../votes/rules/vote-state.ts';
import { hasStopped } from '../../../votes/rules/split-brain.ts';
import type { VoteFindingCode } from '../../../votes/rules/vote-finding.ts';

/** Most urgent first. `unprotected`: two nodes that have no vote from Umpire. */
export const EXPOSURES = ['stopped', 'exposed', 'unknown', 'unprotected'] as const;
export type Exposure = (typeof EXPOSURES)[number];

/** Cheapest first: a command, a job, a search for the fault, a visit, a new machine. */
export const FIXES = [
  'start-qnetd',
  'start-qdevice',
  'start-corosync',
  'reconcile',
  'onboard',
  'restore-monitoring',
  'repair-connection',
  'inspect',
  'bring-node-back',
  'move-arbiter',
] as const;
export type Fix = (typeof FIXES)[number];

export interface Candidate {
  readonly isOnboarded: boolean;
  readonly nodeCount: number;
  /** The arbiter is a node or a guest of the cluster, so one failure takes two votes. */
  readonly isArbiterInside: boolean;
  /** null without recent reports. */
  readonly vote: {
    readonly state: State;
    readonly presence: Presence;
    readonly findings: readonly Finding[];
    readonly lossesWithArbiter: number | null;
    readonly lossesWithoutArbiter: number | null;
  } | null;
}

export interface ExposureVerdict {
  readonly exposure: Exposure;
  readonly fix: Fix;
  /** The addresses of the nodes that the fix is about. */
  readonly nodes: readonly string[];
}

type Cure = readonly [Fix, readonly VoteFindingCode[], 'on nodes'?];

/** In each list a cause comes before its consequences: a node cannot connect to a qnetd that is down. */
const FOR_THE_VOTE: readonly Cure[] = [
  ['start-qnetd', ['qnetd_down']],
  ['reconcile', ['device_held']],
  ['start-qdevice', ['qdevice_down'], 'on nodes'],
  ['reconcile', ['parity_flipped', 'configured_nodes_differ', 'device_not_configured', 'device_differs']],
  ['repair-connection', ['arbiter_unreadable', 'cluster_absent_at_arbiter', 'device_not_connected', 'client_absent']],
];
const FOR_TWO_VOTES: readonly Cure[] = [['reconcile', ['nodes_on_two_qnetds']]];
const FOR_A_NODE: readonly Cure[] = [
  ['start-corosync', ['corosync_down'], 'on nodes'],
  ['bring-node-back', ['node_offline', 'node_unreachable', 'node_inquorate'], 'on nodes'],
];

const cureFor = (findings: readonly Finding[], cures: readonly Cure[]): Pick<ExposureVerdict, 'fix' | 'nodes'> => {
  for (const [fix, codes, place] of cures) {
    const subjects = findings.filter(({ code }) => codes.some((one) => one === code)).map(({ subject }) => subject);
    if (subjects.length > 0) return { fix, nodes: place ? [...new Set(subjects)] : [] };
  }
  return { fix: 'inspect', nodes: [] };
};

const has = (findings: readonly Finding[], code: VoteFindingCode): boolean => findings.some((one) => one.code === code);

/** @returns null for a cluster that is known to survive the failure of any one node, and that of its arbiter */
export const exposureOf = ({ isOnboarded, nodeCount, isArbiterInside, vote }: Candidate): ExposureVerdict | null => {
  if (!isOnboarded) return nodeCount === 2 ? { exposure: 'unprotected', fix: 'onboard', nodes: [] } : null;
  const unknown = { exposure: 'unknown', fix: 'restore-monitoring', nodes: [] } as const;
  if (vote === null) return unknown;
  const { state, presence, findings, lossesWithArbiter, lossesWithoutArbiter } = vote;
  if (state === 'lost' && !hasStopped(vote)) return { exposure: 'exposed', ...cureFor(findings, FOR_TWO_VOTES) };
  // Without a second node, the arbiter's vote does not come back either.
  if (state === 'lost') return { exposure: 'stopped', ...cureFor(findings, [...FOR_A_NODE, ...FOR_THE_VOTE]) };
  // The nodes' reports may be older than the arbiter's, and still count a vote that is gone.
  const lacksVote = presence === 'absent' || has(findings, 'qnetd_down');
  if (has(findings, 'one_failure_from_loss') || lossesWithArbiter === 0 || (lacksVote && lossesWithoutArbiter === 0)) {
    // A cluster that is quorate without the vote survives the loss of a node as soon as the vote is back.
    const cures = lacksVote ? [...FOR_THE_VOTE, ...FOR_A_NODE] : [...FOR_A_NODE, ...FOR_THE_VOTE];
    return { exposure: 'exposed', ...cureFor(findings, cures) };
  }
  if (isArbiterInside && lossesWithoutArbiter === 0) return { exposure: 'exposed', fix: 'move-arbiter', nodes: [] };
  if (state === 'unknown') return unknown;
  return lossesWithArbiter === null ? { exposure: 'unknown', ...cureFor(findings, FOR_THE_VOTE) } : null;
};

/** Lower is more urgent; at the same urgency, cheaper. */
export const rankOf = ({ exposure, fix }: ExposureVerdict): number =>
  EXPOSURES.indexOf(exposure) * FIXES.length + FIXES.indexOf(fix);
