import { parse } from '../../../corosync/conf/parse.ts';
import { readConf, type ConfView } from '../../../corosync/conf/read.ts';
import { runningVersionOf } from '../../../corosync/facts/node-facts.ts';
import { answer, base64Answer, section, type Sections } from '../../../corosync/facts/sections.ts';
import { versionExitIn, type VersionExit } from '../../../corosync/tools/version-exit.ts';
import { error, type Finding } from '../../../kernel/finding.ts';

export interface RejoinFacts {
  /** corosync.conf in base64. */
  readonly config: string | null;
  /** null if corosync does not run. */
  readonly runningVersion: string | null;
  readonly versionExit: VersionExit | null;
  /** A digest of corosync's key; null if there is none. */
  readonly keyDigest: string | null;
  /** The host's names and addresses. */
  readonly ownNames: readonly string[];
}

/** Parses the output of `src/corosync/scripts/look-rejoin.sh`. */
export const rejoinFacts = (sections: Sections): RejoinFacts => ({
  config: base64Answer(sections, 'config'),
  runningVersion: runningVersionOf(answer(sections, 'runningVersion')),
  versionExit: versionExitIn(section(sections, 'versionExit')),
  keyDigest: /^[0-9a-f]{64}$/.exec(answer(sections, 'keyDigest') ?? '')?.[0] ?? null,
  ownNames: answer(sections, 'ownNames')?.toLowerCase().split(/\s+/) ?? [],
});

/** The files, in base64, of which one replaces the other. */
export interface Replacement {
  readonly outdated: string;
  readonly current: string;
  readonly version: string;
}

/**
 * Decides which file a node gets whose corosync has exited because of its version.
 * @param others the nodes of the cluster that could be read
 * @returns the reason, if it gets none
 */
export const decideRejoin = (node: RejoinFacts, others: readonly RejoinFacts[]): Replacement | string => {
  const members = others.filter(({ runningVersion, versionExit }) => runningVersion !== null && versionExit === null);
  const [member] = members;
  if (!member) return 'no member of the cluster can be read';
  const own = viewOf(node);
  const current = viewOf(member);
  if (node.config === null || member.config === null || !own || !current) return 'a corosync.conf cannot be read';
  const version = String(current.configVersion);
  if (members.some(({ config, runningVersion }) => config !== member.config || runningVersion !== version))
    return 'the members do not all run the same file';
  // Invariant 33. A node that is stopped cannot take part in the usual proof.
  if (node.keyDigest === null || members.some(({ keyDigest }) => keyDigest !== node.keyDigest))
    return 'it does not have the cluster’s authkey';
  if (own.clusterName !== current.clusterName || !isListed(node, current))
    return 'the members’ corosync.conf does not list it';
  if (BigInt(node.versionExit?.members ?? 0) > BigInt(version))
    return 'it has met members with a newer version than these';
  // Invariant 12.
  if (node.config !== member.config && own.configVersion >= current.configVersion)
    return 'its file has been edited since';
  return { outdated: node.config, current: member.config, version };
};

const viewOf = ({ config }: RejoinFacts): ConfView | null => {
  const conf = parse(atob(config ?? ''));
  const view = conf.ok ? readConf(conf.value) : conf;
  return view.ok ? view.value : null;
};

const isListed = ({ ownNames }: RejoinFacts, { nodes }: ConfView): boolean =>
  nodes
    .flatMap(({ name, addresses }) => [name ?? [], addresses.map(({ address }) => address)].flat())
    .some((name) => ownNames.includes(name.toLowerCase()));

export const cannotRejoin = (node: string, exit: VersionExit, reason: string): Finding =>
  error('node_cannot_rejoin', node, { ...exit, detail: reason });
