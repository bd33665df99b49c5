import { error, type Finding } from '../../kernel/finding.ts';
import { cmapOf } from './cmap.ts';
import type { NetDevice } from './net-device.ts';
import { readConf, readQuorumOptions, type QuorumOptions } from './read.ts';
import { nodeVotes } from './read-nodes.ts';
import { isWithin, itemsOf, sectionsOf, type CorosyncConf } from './tree.ts';

/** What is known of the device that is to be added. */
export interface Intent {
  /** If missing, rules that depend on the algorithm are skipped. */
  readonly algorithm?: NetDevice['algorithm'];
}

/**
 * When a device must not be added, most important first. Corosync itself only refuses most of these after a restart. At a reload it just logs
 * "disabling quorum device operations" and continues, so that the cluster lacks the expected vote.
 */
const rulesFor = (conf: CorosyncConf, options: QuorumOptions, votes: readonly number[], { algorithm }: Intent) =>
  [
    {
      code: 'device_already_there',
      subject: 'quorum.device',
      forbids: hasDevice(conf),
      source: 'pcs quorum.py:add_device and pvecm.pm:setup_qdevice refuse it as well',
    },
    {
      code: 'quorum_section_missing',
      subject: 'quorum',
      forbids: !hasQuorumSection(conf),
      source: 'corosync.conf(5)',
    },
    {
      code: 'provider_not_votequorum',
      subject: 'quorum.provider',
      forbids: hasQuorumSection(conf) && options.provider !== 'corosync_votequorum',
      source: 'vsf_quorum.c:quorum_exec_init_fn',
    },
    {
      code: 'auto_tie_breaker_set',
      subject: 'quorum.auto_tie_breaker',
      forbids: options.autoTieBreaker,
      source: 'votequorum.c:votequorum_readconfig',
    },
    {
      code: 'last_man_standing_set',
      subject: 'quorum.last_man_standing',
      forbids: options.lastManStanding,
      source: 'votequorum.c:votequorum_readconfig',
    },
    {
      code: 'allow_downscale_set',
      subject: 'quorum.allow_downscale',
      forbids: options.allowDownscale,
      source: 'votequorum.c:votequorum_readconfig',
    },
    {
      code: 'expected_votes_tracking_set',
      subject: 'quorum.expected_votes_tracking',
      forbids: options.expectedVotesTracking,
      source: 'votequorum.c:votequorum_readconfig',
    },
    {
      code: 'expected_votes_set',
      subject: 'quorum.expected_votes',
      // Other values are set aside. This one could cost the cluster its quorum when it is restored while a node is absent.
      forbids: Math.floor((options.expectedVotes ?? 0) / 2) > Math.floor(votes.length / 2),
      source: 'votequorum.c:votequorum_readconfig',
    },
    {
      code: 'node_votes_not_one',
      subject: 'nodelist.node.quorum_votes',
      forbids: votes.some((count) => count !== 1),
      source: 'qdevice-net-algo-ffsplit.c; votequorum.c:votequorum_readconfig',
    },
    {
      code: 'too_few_nodes',
      subject: 'nodelist',
      forbids: votes.length === 1,
      source: 'corosync-qdevice(8)',
    },
    {
      code: 'ffsplit_with_odd_node_count',
      subject: 'quorum.device.net.algorithm',
      forbids: algorithm === 'ffsplit' && votes.length % 2 === 1,
      source: 'corosync-qdevice(8): ffsplit "makes sense only for clusters with an even number of nodes"',
    },
  ] as const;

/**
 * Finds all reasons not to add a quorum device to this cluster (invariant 13).
 *
 * @returns error findings: first those of `readConf`, then those of the rules in their order. `params.source` is the source of the rule. Empty if
 * a device can be added.
 */
export const deviceObstacles = (conf: CorosyncConf, intent: Intent = {}): readonly Finding[] => {
  const cmap = cmapOf(conf);
  const rules = rulesFor(conf, readQuorumOptions(cmap), nodeVotes(cmap), intent);
  return [
    // Whether an id that is not written is known depends on the running corosync, not on the file.
    ...readConf(conf).findings.filter(({ code }) => code !== 'node_id_missing'),
    ...rules
      .filter(({ forbids }) => forbids)
      .map(({ code, subject, source }) => {
        const line = cmap.get(subject)?.line;
        return error(code, subject, line ? { source, line } : { source });
      }),
  ];
};

const hasQuorumSection = (conf: CorosyncConf): boolean => sectionsOf(conf).some(({ path }) => path === 'quorum');

/** An empty `device` section counts as well, because another person may be editing it. */
export const hasDevice = (conf: CorosyncConf): boolean =>
  [...itemsOf(conf), ...sectionsOf(conf)].some(({ path }) => isWithin(path, 'quorum.device'));
