import { cmapOf } from '../../../corosync/conf/cmap.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { isAmong } from '../../../kernel/ip-address.ts';
import type { ReadConfig } from './node-config.ts';
import type { SeenNode } from './situation.ts';

/** A reload puts a new id into corosync's map, but the node keeps its old one until corosync restarts. */
export const nodeIdFinding = ({ conf, view }: ReadConfig, { address, facts }: SeenNode): Finding | null => {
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
export const pendingChange = ({ view }: ReadConfig, { facts }: SeenNode, cluster: string): Finding | null => {
  const { runningVersion, runningName, runningNodes } = facts;
  if (runningVersion !== null && runningVersion !== String(view.configVersion))
    return error('config_not_running', cluster, {
      reason: 'version',
      running: runningVersion,
      configured: String(view.configVersion),
    });
  // Many files have no version that would show an edit. The rest must not keep a cluster from repairing the device that it has.
  if (view.quorum.device !== null) return null;
  if (runningName !== null && runningName !== view.clusterName)
    return error('config_not_running', cluster, { reason: 'name' });
  const listed = view.nodes.flatMap(({ addresses }) => addresses.filter(({ ring }) => ring === 0));
  return runningNodes.every(({ address }) => listed.some((link) => link.address === address))
    ? null
    : error('config_not_running', cluster, { reason: 'address' });
};
