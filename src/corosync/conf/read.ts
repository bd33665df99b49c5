import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { clusterName, type ClusterName } from '../../kernel/names.ts';
import { cmapOf, numberAt, type Cmap } from './cmap.ts';
import { readDevice, type ConfDevice } from './read-device.ts';
import { readNodes, type ConfNode, type RunningNode } from './read-nodes.ts';
import { slipIn } from './slips.ts';
import type { CorosyncConf } from './tree.ts';

/** What a corosync.conf says about its cluster, as corosync interprets it. */
export interface ConfView {
  readonly clusterName: ClusterName;
  /** 0 if the file has none, as for corosync. Only Proxmox VE writes one. */
  readonly configVersion: number;
  /** In the file's order. */
  readonly nodes: readonly ConfNode[];
  readonly quorum: QuorumOptions & { readonly device: ConfDevice | null };
}

/**
 * Reads the tree as corosync does: the last duplicate key wins, and sections of the same name are merged.
 *
 * @param running supplies the ids of nodes that the file lists by host name and without an id
 * @returns the view, or an error finding for each thing that is missing or malformed
 */
export const readConf = (conf: CorosyncConf, running: readonly RunningNode[] = []): Result<ConfView> => {
  const cmap = cmapOf(conf);
  const slips = slipsIn(cmap);
  if (slips.length > 0) return fail(...slips);
  const name = readClusterName(cmap);
  const version = readConfigVersion(cmap);
  const nodes = readNodes(cmap, running);
  const device = readDevice(cmap);
  return name.ok && version.ok && nodes.ok && device.ok
    ? succeed({
        clusterName: name.value,
        configVersion: version.value,
        nodes: nodes.value,
        quorum: { ...readQuorumOptions(cmap), device: device.value },
      })
    : fail(...[name, version, nodes, device].flatMap((part) => part.findings));
};

/** Keys that take one word. The parser accepts any text for them; it fails later, at a reload or at the next start. */
const ONE_WORD = [
  { keys: /^totem\.cluster_name$/, code: 'cluster_name_not_allowed' },
  { keys: /^totem\.(transport|link_mode|crypto_(cipher|hash|model))$/, code: 'value_not_allowed' },
  { keys: /^nodelist\.node\.\d+\.ring[0-7]_addr$/, code: 'node_address_not_allowed' },
  { keys: /^quorum\.provider$/, code: 'provider_not_votequorum' },
  { keys: /^quorum\.device\.(model|heuristics\.mode|net\.\w+)$/, code: 'device_value_not_allowed' },
] as const;

const slipsIn = (cmap: Cmap): readonly Finding[] =>
  [...cmap].flatMap(([path, { text, line }]) => {
    if (/^[\w.:-]*$/.test(text)) return [];
    const code = ONE_WORD.find(({ keys }) => keys.test(path))?.code;
    const slip = code && slipIn(`${path}: ${text}`);
    return code && slip ? [error(code, path, { line, slip })] : [];
  });

const readClusterName = (cmap: Cmap): Result<ClusterName> => {
  const stored = cmap.get('totem.cluster_name');
  if (!stored) return fail(error('cluster_name_missing', 'totem.cluster_name'));
  const name = clusterName(stored.text);
  return name.ok ? name : fail(error('cluster_name_not_allowed', 'totem.cluster_name', { line: stored.line }));
};

const readConfigVersion = (cmap: Cmap): Result<number> => {
  const stored = cmap.get('totem.config_version');
  if (!stored) return succeed(0);
  const { number, line } = stored;
  if (number === null) return fail(error('config_version_missing', 'totem.config_version', { line }));
  if (number > Number.MAX_SAFE_INTEGER) return fail(error('config_version_too_high', 'totem.config_version', { line }));
  return succeed(Number(number));
};

/** The `quorum` section without the device. A flag is on when its number is not 0, as votequorum.c tests it. */
export interface QuorumOptions {
  readonly provider: string | null;
  readonly twoNode: boolean;
  /** null when the file does not say: it then follows `twoNode` (votequorum.c: wait_for_all_autoset). */
  readonly waitForAll: boolean | null;
  readonly autoTieBreaker: boolean;
  readonly lastManStanding: boolean;
  readonly allowDownscale: boolean;
  readonly expectedVotesTracking: boolean;
  /** null when not set, or set to 0, which is the same to votequorum. */
  readonly expectedVotes: number | null;
}

/** @returns the options in force; parsing has already refused a malformed number, so nothing can be wrong here */
export const readQuorumOptions = (cmap: Cmap): QuorumOptions => ({
  provider: cmap.get('quorum.provider')?.text ?? null,
  twoNode: isOn(cmap, 'two_node'),
  waitForAll: numberAt(cmap, 'quorum.wait_for_all') === null ? null : isOn(cmap, 'wait_for_all'),
  autoTieBreaker: isOn(cmap, 'auto_tie_breaker'),
  lastManStanding: isOn(cmap, 'last_man_standing'),
  allowDownscale: isOn(cmap, 'allow_downscale'),
  expectedVotesTracking: isOn(cmap, 'expected_votes_tracking'),
  expectedVotes: numberAt(cmap, 'quorum.expected_votes') || null,
});

const isOn = (cmap: Cmap, key: string): boolean => (numberAt(cmap, `quorum.${key}`) ?? 0) !== 0;
