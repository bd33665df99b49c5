import { error, type Finding } from '../../kernel/finding.ts';
import { cmapOf } from './cmap.ts';
import type { NetDevice } from './net-device.ts';
import { readConf } from './read.ts';
import { nodeVotes } from './read-nodes.ts';
import { readQuorumOptions, type QuorumOptions } from './read-quorum.ts';
import { isWithin, itemsOf, sectionsOf, type CorosyncConf } from './tree.ts';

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

type Obstacle =
  | 'device_already_there'
  | 'quorum_section_missing'
  | 'provider_not_votequorum'
  | 'auto_tie_breaker_set'
  | 'last_man_standing_set'
  | 'allow_downscale_set'
  | 'expected_votes_tracking_set'
  | 'expected_votes_set'
  | 'node_votes_not_one'
  | 'too_few_nodes'
  | 'ffsplit_with_odd_node_count';

interface Rule {
  readonly code: Obstacle;
  readonly subject: string;
  readonly forbids: (candidate: Candidate) => boolean;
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
    source: 'pcs quorum.py:add_device and pvecm.pm:setup_qdevice refuse it as well',
  },
  {
    code: 'quorum_section_missing',
    subject: 'quorum',
    forbids: ({ conf }) => !hasQuorumSection(conf),
    source: 'corosync.conf(5)',
  },
  {
    code: 'provider_not_votequorum',
    subject: 'quorum.provider',
    forbids: ({ conf, options }) => hasQuorumSection(conf) && options.provider !== 'corosync_votequorum',
    source: 'vsf_quorum.c:quorum_exec_init_fn',
  },
  {
    code: 'auto_tie_breaker_set',
    subject: 'quorum.auto_tie_breaker',
    forbids: ({ options }) => options.autoTieBreaker,
    source: 'votequorum.c:votequorum_readconfig',
  },
  {
    code: 'last_man_standing_set',
    subject: 'quorum.last_man_standing',
    forbids: ({ options }) => options.lastManStanding,
    source: 'votequorum.c:votequorum_readconfig',
  },
  {
    code: 'allow_downscale_set',
    subject: 'quorum.allow_downscale',
    forbids: ({ options }) => options.allowDownscale,
    source: 'votequorum.c:votequorum_readconfig',
  },
  {
    code: 'expected_votes_tracking_set',
    subject: 'quorum.expected_votes_tracking',
    forbids: ({ options }) => options.expectedVotesTracking,
    source: 'votequorum.c:votequorum_readconfig',
  },
  {
    code: 'expected_votes_set',
    subject: 'quorum.expected_votes',
    // Other values are set aside. This one could cost the cluster its quorum when it is restored while a node is absent.
    forbids: ({ options, votes }) => Math.floor((options.expectedVotes ?? 0) / 2) > Math.floor(votes.length / 2),
    source: 'votequorum.c:votequorum_readconfig',
  },
  {
    code: 'node_votes_not_one',
    subject: 'nodelist.node.quorum_votes',
    forbids: ({ votes }) => votes.some((count) => count !== 1),
    source: 'qdevice-net-algo-ffsplit.c; votequorum.c:votequorum_readconfig',
  },
  {
    code: 'too_few_nodes',
    subject: 'nodelist',
    forbids: ({ votes }) => votes.length === 1,
    source: 'corosync-qdevice(8)',
  },
  {
    code: 'ffsplit_with_odd_node_count',
    subject: 'quorum.device.net.algorithm',
    forbids: ({ algorithm, votes }) => algorithm === 'ffsplit' && votes.length % 2 === 1,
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
    ...RULES.filter((rule) => rule.forbids(candidate)).map(({ code, subject, source }) => {
      const line = cmap.get(subject)?.line;
      return error(code, subject, line ? { source, line } : { source });
    }),
  ];
};

const hasQuorumSection = (conf: CorosyncConf): boolean => sectionsOf(conf).some(({ path }) => path === 'quorum');

/** An empty `device` section counts as well, because another person may be editing it. */
export const hasDevice = (conf: CorosyncConf): boolean =>
  [...itemsOf(conf), ...sectionsOf(conf)].some(({ path }) => isWithin(path, 'quorum.device'));
