import type { NodeId } from '../../kernel/names.ts';
import type { RingId } from '../../corosync/tools/tool.ts';
import { valueOf, type NodeEvidence, type Evidence } from './evidence.ts';
import { ownCluster } from './rule.ts';

/** The values of one fresh view on which all views must agree; null for those that it does not contain. */
export interface ComparedValues {
  readonly by: string;
  readonly membership: readonly NodeId[] | null;
  readonly ringId: RingId | null;
  readonly configuredNodes: readonly NodeId[] | null;
  readonly configVersion: string | null;
}

const ofNode = ({ subject, quorum }: NodeEvidence): ComparedValues[] => {
  const status = valueOf(quorum);
  if (status === null) return [];
  const membership = status.members.map((member) => member.nodeId);
  return [{ by: subject, membership, ringId: status.ringId, configuredNodes: null, configVersion: null }];
};

const ofDevice = ({ subject, device }: NodeEvidence): ComparedValues[] => {
  const daemon = valueOf(device);
  if (daemon === null) return [];
  const { membership, ringId, configVersion } = daemon;
  const configuredNodes = daemon.configuredNodes.map((node) => node.nodeId);
  return [{ by: `qdevice of ${subject}`, membership, ringId, configuredNodes, configVersion }];
};

const atArbiter = (evidence: Evidence): ComparedValues[] =>
  (ownCluster(evidence)?.clients ?? [])
    .toSorted((a, b) => a.nodeId - b.nodeId || a.port - b.port)
    .map(({ nodeId, membership, ringId, configuredNodes, configVersion }) => {
      // Between INIT and the first lists, the ring id of a client is not set yet (`qnetd-client.h`).
      const validRingId = membership === null ? null : ringId;
      return { by: `arbiter for node ${nodeId}`, membership, ringId: validRingId, configuredNodes, configVersion };
    });

/** The values of all fresh views, nodes first, in an order that does not depend on the order of the inputs. */
export const comparedValuesIn = (evidence: Evidence): readonly ComparedValues[] => {
  const nodes = evidence.nodes.flatMap(ofNode);
  return evidence.inventory.device === null
    ? nodes
    : [...nodes, ...evidence.nodes.flatMap(ofDevice), ...atArbiter(evidence)];
};
