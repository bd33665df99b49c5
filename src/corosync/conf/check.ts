import { error, type Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import { cmapOf } from './cmap.ts';
import type { NetDevice } from './net-device.ts';
import { errorAt } from './parse-faults.ts';
import { readConf } from './read.ts';
import { nodeVotes } from './read-nodes.ts';
import { readQuorumOptions, type QuorumOptions } from './read-quorum.ts';
import { isWithin, type CorosyncConf } from './tree.ts';
import { itemsOf, sectionsOf } from './walk.ts';

/** What is known of the device that is to be added. */
export interface Intent {
  /** If missing, rules that depend on the algorithm are skipped. */
  readonly algorithm?: NetDevice['algorithm'];
}

interface Candidate extends Intent {
  readonly conf: CorosyncConf;
  readonly options: QuorumOptions;
  readonly votes: readonly number[];
}

interface Rule {
  readonly code: FindingCode;
  readonly subject: string;
  readonly forbids: (candidate: Candidate) => boolean;
  readonly because: string;
  readonly instead: string;
  readonly source: string;
}

/**
 * When a device must not be added, most important first. Corosync itself only refuses most of these after a restart. At a reload it just logs
 * "disabling quorum device operations" and continues, so that the cluster lacks the expected vote.
 */
const RULES: readonly Rule[] = [
  {
    code: 'device_already_there',
    subject: 'quorum.device',
    forbids: ({ conf }) => hasDevice(conf),
    because: 'The cluster already has a quorum device.',
    instead: 'Run "umpire reconcile", which adopts it.',
    source: 'pcs quorum.py:add_device and pvecm.pm:setup_qdevice refuse it as well',
  },
  {
    code: 'quorum_section_missing',
    subject: 'quorum',
    forbids: ({ conf }) => !hasQuorumSection(conf),
    because: 'The file has no quorum section, so corosync counts no votes.',
    instead: 'Add one with "provider: corosync_votequorum" and restart corosync on every node.',
    source: 'corosync.conf(5)',
  },
  {
    code: 'provider_not_votequorum',
    subject: 'quorum.provider',
    forbids: ({ conf, options }) => hasQuorumSection(conf) && options.provider !== 'corosync_votequorum',
    because: 'Only the provider corosync_votequorum counts votes.',
    instead: 'Set quorum.provider to corosync_votequorum and restart corosync on every node.',
    source: 'vsf_quorum.c:quorum_exec_init_fn',
  },
  {
    code: 'auto_tie_breaker_set',
    subject: 'quorum.auto_tie_breaker',
    forbids: ({ options }) => options.autoTieBreaker,
    because: 'auto_tie_breaker cannot be used together with a quorum device.',
    instead: 'Remove auto_tie_breaker and restart corosync on one node after another.',
    source: 'votequorum.c:votequorum_readconfig',
  },
  {
    code: 'last_man_standing_set',
    subject: 'quorum.last_man_standing',
    forbids: ({ options }) => options.lastManStanding,
    because: 'last_man_standing cannot be used together with a quorum device.',
    instead: 'Remove last_man_standing and restart corosync on one node after another.',
    source: 'votequorum.c:votequorum_readconfig',
  },
  {
    code: 'allow_downscale_set',
    subject: 'quorum.allow_downscale',
    forbids: ({ options }) => options.allowDownscale,
    because: 'allow_downscale cannot be used together with a quorum device.',
    instead: 'Remove allow_downscale and restart corosync on one node after another.',
    source: 'votequorum.c:votequorum_readconfig',
  },
  {
    code: 'expected_votes_tracking_set',
    subject: 'quorum.expected_votes_tracking',
    forbids: ({ options }) => options.expectedVotesTracking,
    because:
      'expected_votes_tracking replaces the number of expected votes with a stored one that does not include the device.',
    instead: 'Remove expected_votes_tracking and restart corosync on one node after another.',
    source: 'votequorum.c:votequorum_readconfig',
  },
  {
    code: 'expected_votes_set',
    subject: 'quorum.expected_votes',
    // Other values are set aside. This one could cost the cluster its quorum when it is restored while a node is absent.
    forbids: ({ options, votes }) => Math.floor((options.expectedVotes ?? 0) / 2) > Math.floor(votes.length / 2),
    because: 'quorum.expected_votes is so high that quorum needs more than a majority of the listed nodes.',
    instead: 'Remove expected_votes; corosync counts the nodelist.',
    source: 'votequorum.c:votequorum_readconfig',
  },
  {
    code: 'node_votes_not_one',
    subject: 'nodelist.node.quorum_votes',
    forbids: ({ votes }) => votes.some((count) => count !== 1),
    because:
      'Every node must have exactly one vote. ffsplit refuses other values, and lms cannot calculate the votes of the device.',
    instead: 'Set quorum_votes of every node to 1.',
    source: 'qdevice-net-algo-ffsplit.c; votequorum.c:votequorum_readconfig',
  },
  {
    code: 'too_few_nodes',
    subject: 'nodelist',
    forbids: ({ votes }) => votes.length === 1,
    because: 'A cluster with one node does not need a quorum device.',
    instead: 'Add the second node first.',
    source: 'corosync-qdevice(8)',
  },
  {
    code: 'ffsplit_with_odd_node_count',
    subject: 'quorum.device.net.algorithm',
    forbids: ({ algorithm, votes }) => algorithm === 'ffsplit' && votes.length % 2 === 1,
    because:
      'With an odd number of nodes, ffsplit makes the number of votes even. This has no benefit, and while the arbiter is unavailable the cluster survives one node loss less.',
    instead: 'Choose lms, or leave the cluster without a device.',
    source: 'corosync-qdevice(8): ffsplit "makes sense only for clusters with an even number of nodes"',
  },
];

/**
 * Finds all reasons not to add a quorum device to this cluster (invariant 13).
 *
 * @returns error findings: first those of `readConf`, then those of the rules in their order. `params.source` is the source of the rule. Empty if
 * a device can be added.
 */
export const deviceObstacles = (conf: CorosyncConf, intent: Intent = {}): readonly Finding[] => {
  const cmap = cmapOf(conf);
  const candidate: Candidate = { ...intent, conf, options: readQuorumOptions(cmap), votes: nodeVotes(cmap) };
  return [
    // Whether an id that is not written is known depends on the running corosync, not on the file.
    ...readConf(conf).findings.filter(({ code }) => code !== 'node_id_missing'),
    ...RULES.filter((rule) => rule.forbids(candidate)).map(({ code, subject, because, instead, source }) => {
      const line = cmap.get(subject)?.line;
      const message = `${because} ${instead}`;
      return line ? errorAt(code, subject, line, message, { source }) : error(code, subject, message, { source });
    }),
  ];
};

const hasQuorumSection = (conf: CorosyncConf): boolean => sectionsOf(conf).some(({ path }) => path === 'quorum');

/** An empty `device` section counts as well, because another person may be editing it. */
export const hasDevice = (conf: CorosyncConf): boolean =>
  [...itemsOf(conf), ...sectionsOf(conf)].some(({ path }) => isWithin(path, 'quorum.device'));
