import { error, type Finding } from '../../../kernel/finding.ts';
import type { QuorumStatus } from '../../../corosync/tools/quorumtool.ts';
import { pveClusterStopped } from '../../../corosync/facts/pve-cluster.ts';
import { signOf } from '../../../corosync/facts/signs.ts';
import type { Gate } from './gate.ts';
import { whyNoVotes } from './node-config.ts';
import type { ClusterSituation, SeenNode } from './situation.ts';

/** Conditions for each node of a cluster that will be changed. */
export type NodeGate = Gate<[node: SeenNode, situation: ClusterSituation], Finding | null>;

const HALF_WRITTEN = /\/corosync\.conf\.new$/;
const SWAP_FILE = /\.sw.$/;

const isHung = (node: SeenNode, daemon: string): boolean => signOf(node.facts.signs, 'hung', daemon) !== null;

/** corosync has enough votes but waits until it has seen every node once (votequorum(5), wait_for_all). */
const waitsForAll = ({ quorate, activityBlocked, flags, quorum, totalVotes }: QuorumStatus): boolean =>
  !quorate && activityBlocked && flags.includes('WaitForAll') && totalVotes >= quorum;

export const NODE_GATES: readonly NodeGate[] = [
  {
    because: 'without pve-cluster, neither the master copy of corosync.conf nor the state of HA can be read',
    check: ({ address, facts }) => (facts.pve?.isStopped ? pveClusterStopped(address) : null),
  },
  {
    because: 'a cluster can be changed only while it runs on all of its nodes',
    check: (node) =>
      configOutdated(node) ??
      (node.facts.units.get('corosync.service')?.active === 'active' ? null : corosyncDown(node.address)),
  },
  {
    because: 'the other nodes have given up on a node whose corosync hangs, and it cannot be controlled',
    check: (node) => (isHung(node, 'corosync') ? corosyncHung(node.address) : null),
  },
  {
    because: 'if a node’s state cannot be read, it cannot be assumed to be healthy',
    check: (node) =>
      node.facts.quorum.kind === 'known' || isHung(node, 'corosync')
        ? null
        : (whyNoVotes(node) ?? { ...node.facts.quorum.finding, subject: node.address }),
  },
  {
    because:
      'a reload restores the configured votes, which can cost the quorum, and the device does not start with others',
    check: ({ address, facts: { forcedVotes } }) => {
      if (!forcedVotes) return null;
      return forcedVotes === 'alone'
        ? error('node_runs_alone', address)
        : error('votes_set_by_hand', address, forcedVotes);
    },
  },
  {
    because: 'a cluster without quorum must not be changed',
    check: ({ address, facts }) => (facts.quorum.kind === 'known' ? quorateFinding(facts.quorum.value, address) : null),
  },
  {
    because: 'all nodes must be online, or a reload could cost the others their quorum',
    check: ({ address, facts: { quorum } }, { nodes }) =>
      quorum.kind === 'known' ? membershipFinding(quorum.value, address, nodes.length) : null,
  },
  {
    because: 'corosync must run what its file says, or a reload would change more than we wrote',
    check: (node) => {
      const { address, facts } = node;
      if (facts.config !== null && (facts.runningVersion !== null || isHung(node, 'corosync'))) return null;
      return error('config_unreadable', address, { reason: 'file-or-version' });
    },
  },
  {
    because: 'someone else is about to change the same file, and their change wins',
    check: ({ address, facts: { files, signs } }) => {
      const paths = [
        ...files.filter((path) => HALF_WRITTEN.test(path) || SWAP_FILE.test(path)),
        ...(signs ?? []).filter(({ kind }) => kind === 'editing').map(({ detail }) => detail),
      ];
      return beingEdited(paths[0], address);
    },
  },
  {
    because:
      'Proxmox VE uses a master copy, other clusters the local file; a change of the wrong one is reverted or ignored',
    check: ({ address, facts }, { cluster }) => {
      if ((cluster.kind === 'pve') === (facts.pve !== null)) return null;
      return facts.pve === null ? error('not_pve', address) : error('is_pve', address);
    },
  },
  {
    because: 'without quorum or pmxcfs the master copy cannot be written, so a change of it could not be undone',
    check: ({ address, facts: { pve, config } }) => {
      if (pve === null || pve.isStopped || (pve.writable && pve.config === config)) return null;
      return error('pve_not_in_step', address);
    },
  },
];

/** @param path the file that indicates this; undefined if there is none */
export const beingEdited = (path: string | undefined, address: string): Finding | null =>
  path === undefined ? null : error('config_being_edited', address, { path });

export const corosyncDown = (address: string): Finding => error('corosync_down', address);

/** Starting corosync does not help on a node that has missed a change of corosync.conf. */
export const configOutdated = ({ address, facts: { versionExit } }: SeenNode): Finding | null => {
  if (!versionExit) return null;
  return error('config_outdated', address, { ...versionExit });
};

export const corosyncHung = (address: string): Finding => error('corosync_hung', address);

/** Why a node does not see exactly the registered nodes, or null if it does. */
export const membershipFinding = (status: QuorumStatus, address: string, registered: number): Finding | null => {
  const members = status.members.length;
  if (members === registered) return null;
  return error('membership_differs', address, { members, registered });
};

/** Why a node is not quorate, or null if it is. */
export const quorateFinding = (status: QuorumStatus, address: string): Finding | null => {
  if (status.quorate && status.flags.includes('Quorate')) return null;
  if (!waitsForAll(status)) return error('not_quorate', address);
  return error('wait_for_all_pending', address);
};
