import type { ConfTexts } from '../../../corosync/conf/change.ts';
import { cmapOf } from '../../../corosync/conf/cmap.ts';
import { parse } from '../../../corosync/conf/parse.ts';
import { pveObstacles } from '../../../corosync/conf/pve.ts';
import { unloadedEdits } from '../../../corosync/conf/running-settings.ts';
import { error, hasError, type Finding, type Result } from '../../../kernel/finding.ts';
import { isAmong } from '../../../kernel/ip-address.ts';
import type { QuorumForecast, PlanResult } from '../jobs/plan.ts';
import { NO_FINDINGS, withoutNulls, type Gate } from './gate.ts';
import { configOf, type ReadConfig } from './node-config.ts';
import { seenNodes, type ClusterSituation, type SeenNode } from './situation.ts';
import { diskOutageRisk } from '../../../corosync/sbd/disk-outage.ts';
import { sbdTimeouts } from '../../../corosync/sbd/outlasts-device.ts';

export type { ReadConfig };

/** Conditions for corosync.conf. The cluster's gates make sure that it is the same on every node. */
export type ConfigGate = Gate<[config: ReadConfig, situation: ClusterSituation]>;

/** A reload puts a new id into corosync's map, but the node keeps its old one until corosync restarts. */
const nodeIdFinding = ({ conf, view }: ReadConfig, { address, facts }: SeenNode): Finding | null => {
  if (facts.quorum.kind !== 'known') return null;
  const running = facts.quorum.value.nodeId;
  const listedAs = facts.runningNodes.find(({ isLocal }) => isLocal)?.address;
  const own = view.nodes.filter(({ addresses }) =>
    addresses.some((link) => link.address === listedAs || isAmong(link.address, facts.addresses)),
  );
  const configured = own[0]?.nodeId;
  if (configured === undefined || own.some(({ nodeId }) => nodeId === running)) return null;
  const written = [...cmapOf(conf)].find(
    ([path, { number }]) => /^nodelist.*nodeid$/.test(path) && number === BigInt(configured),
  );
  return error('node_id_differs', address, { running, configured, ...(written && { line: written[1].line }) });
};

/** What corosync does not run yet; null if nothing is known to differ. */
const pendingChange = ({ view }: ReadConfig, { facts }: SeenNode, cluster: string): Finding | null => {
  const { runningVersion, runningName, runningNodes } = facts;
  const configured = String(view.configVersion);
  if (runningVersion !== null && runningVersion !== configured) {
    // The usual advice, a reload, would take the vote away.
    const lacksDevice = view.quorum.device === null && facts.device.kind === 'known';
    if (lacksDevice) return error('config_not_running', cluster, { reason: 'device' });
    return error('config_not_running', cluster, { reason: 'version', running: runningVersion, configured });
  }
  // Many files have no version that would show an edit. The rest must not keep a cluster from repairing the device that it has.
  if (view.quorum.device !== null) return null;
  if (runningName !== null && runningName !== view.clusterName)
    return error('config_not_running', cluster, { reason: 'name' });
  const listed = view.nodes.flatMap(({ addresses }) => addresses.filter(({ ring }) => ring === 0));
  return runningNodes.every(({ address }) => listed.some((link) => link.address === address))
    ? null
    : error('config_not_running', cluster, { reason: 'address' });
};

export const CONFIG_GATES: readonly ConfigGate[] = [
  {
    because: 'on Proxmox VE, other tools rewrite the file and have to understand it as corosync does',
    check: ({ conf }, { cluster }) => (cluster.kind === 'pve' ? pveObstacles(conf) : NO_FINDINGS),
  },
  {
    because: 'a job sends the file to Umpire and back, and keys must not leave the nodes',
    check: ({ conf }, { cluster }) =>
      cmapOf(conf).has('totem.key') ? [error('inline_key', cluster.name)] : NO_FINDINGS,
  },
  {
    because: 'qnetd and the certificates use the name from corosync.conf',
    check: ({ view: { clusterName: actual } }, { cluster: { name } }) =>
      actual === name ? NO_FINDINGS : [error('cluster_name_differs', name, { actual })],
  },
  {
    because: 'an unregistered node would get no certificate and no device',
    check: ({ view }, { cluster, nodes, absent = [] }) => {
      const configured = view.nodes.length;
      const registered = nodes.length + absent.length;
      if (configured === registered) return NO_FINDINGS;
      return [error('node_set_differs', cluster.name, { configured, registered })];
    },
  },
  {
    because: 'a reload would also apply any other pending change in the file',
    check: (config, { cluster, nodes }) => {
      const [first] = seenNodes(nodes);
      const pending = first && pendingChange(config, first, cluster.name);
      return pending ? [pending] : NO_FINDINGS;
    },
  },
  {
    because: 'qnetd gives no vote to a node whose id is not in the list that its device reports',
    check: (config, { nodes }) => withoutNulls(seenNodes(nodes).map((node) => nodeIdFinding(config, node))),
  },
];

interface ConfigChangeRules<Decision> {
  /** What was found without reading corosync.conf. */
  readonly obstacles: readonly Finding[];
  readonly check: (config: ReadConfig) => readonly Finding[];
  readonly forecast: (config: ReadConfig) => QuorumForecast | null;
  readonly edit: (config: ReadConfig) => Result<Decision>;
}

/** Consequences of a file that corosync cannot read. Their advice is of no use until it is corrected. */
const AFTER_A_BROKEN_FILE = [
  'corosync_down',
  'quorumtool_down',
  'config_unreadable',
  'configs_differ',
  'versions_differ',
];

const onlyOn = (address: string, cause: Finding): Finding => ({
  ...cause,
  message: `${cause.message} This is the file on ${address}.`,
});

/** Each node has the same file, so each reports the same about it. */
const distinct = (findings: readonly Finding[]): Finding[] => [
  ...new Map(findings.map((finding) => [JSON.stringify(finding), finding])).values(),
];

/** What a job writes. That of a reconciliation may be nothing. */
type Writing = ConfTexts | { readonly edit: ConfTexts | null };

const textsIn = (decision: Writing): ConfTexts | null => ('edit' in decision ? decision.edit : decision);

/** A job that writes corosync.conf also reloads it, and with it whatever somebody else has left there (invariant 53). */
const otherEdits = ({ conf }: ReadConfig, texts: ConfTexts | null, { cluster, nodes }: ClusterSituation): Finding[] => {
  const after = texts && parse(texts.after.text);
  if (!after?.ok) return [];
  const keys = seenNodes(nodes).flatMap(({ facts: { runningSettings } }) =>
    runningSettings ? unloadedEdits(conf, after.value, runningSettings) : [],
  );
  const differences = [...new Set(keys)];
  return keys.length > 0 ? [error('config_not_running', cluster.name, { reason: 'edited', differences })] : [];
};

/** Decides a change of corosync.conf: what to write, or why it is refused. */
export const decideConfig = <Decision extends Writing>(
  situation: ClusterSituation,
  { obstacles, check, forecast, edit }: ConfigChangeRules<Decision>,
): PlanResult<Decision> => {
  const files = seenNodes(situation.nodes).map((node) => ({ address: node.address, config: configOf(node) }));
  const broken = files.filter(({ config }) => config?.ok === false);
  if (broken.length > 0) {
    const causes = broken.flatMap(({ address, config }) =>
      (config?.findings ?? []).map((cause) => (broken.length < files.length ? onlyOn(address, cause) : cause)),
    );
    const others = obstacles.filter(({ code }) => !AFTER_A_BROKEN_FILE.includes(code));
    return { decision: null, findings: [...distinct(causes), ...others], quorum: null };
  }
  const config = files[0]?.config;
  if (!config?.ok) return { decision: null, findings: obstacles, quorum: null };
  const findings = distinct([...obstacles, ...check(config.value)]);
  const quorum = forecast(config.value);
  if (hasError(findings)) return { decision: null, findings, quorum };
  const edited = edit(config.value);
  const texts = edited.ok ? textsIn(edited.value) : null;
  const all = [...findings, ...edited.findings, ...otherEdits(config.value, texts, situation)];
  return { decision: edited.ok && !hasError(all) ? edited.value : null, findings: all, quorum };
};

/** Conditions for a change that adds or keeps a device, but not for one that removes it. */
export const KEPT_DEVICE_GATES: readonly ConfigGate[] = [
  {
    because: 'if the device may answer later than the watchdog of sbd waits, sbd resets every node',
    check: (config, { nodes, adjustSbd }) =>
      adjustSbd ? NO_FINDINGS : withoutNulls(seenNodes(nodes).map((node) => sbdFinding(node, config))),
  },
  {
    // A device that is there already stays, and fails a check: refusing its renewals would only add a second risk.
    because: 'a new device must not make sbd reset every node at an outage of its disk',
    check: ({ view }, { nodes }) =>
      view.quorum.device ? NO_FINDINGS : withoutNulls(seenNodes(nodes).map(sbdDiskFinding)),
  },
];

const sbdDiskFinding = ({ address, facts: { sbdDisk } }: SeenNode): Finding | null => {
  const detail = sbdDisk && diskOutageRisk(address, sbdDisk, null);
  return detail ? error('sbd_would_need_its_disk', address, { detail }) : null;
};

const sbdFinding = ({ address, facts: { sbd } }: SeenNode, { view }: ReadConfig): Finding | null => {
  if (sbd === null) return null;
  const { watchdog, sync, outlasts, setting } = sbdTimeouts(sbd, view.quorum.device);
  const params = { watchdogSeconds: watchdog, syncSeconds: sync };
  if (!outlasts) return error('sbd_timeout_too_short', address, { ...params, setting });
  // If there already is a device, the running sbd has proved that it tolerates one.
  if (!sbd.isChangedSinceStart || view.quorum.device !== null) return null;
  return error('sbd_settings_not_applied', address, params);
};
