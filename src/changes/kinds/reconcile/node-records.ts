import type { SeenNode } from '../../rules/gates/situation.ts';
import { recordOf } from '../../steps/device/record-cluster.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import type { FoundNode } from '../../../inventory/clusters/rules/found-cluster.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import { isSameEndpoint } from '../../../inventory/hosts/rules/ssh-endpoint.ts';

export interface Reached extends SeenNode {
  readonly host: HostRef;
  readonly session: HostSession;
}

/** A node that was reached, with what its record should say. */
export interface ReachedNode extends SeenNode {
  readonly record: FoundNode;
  /** Opens it for further reading. */
  readonly session: HostSession;
}

export type KeysByNode = ReadonlyMap<Node, string | null>;

/** A node keeps its record if it has kept its host key, or its address, port and route. */
export const withRecords = (members: readonly Reached[], nodes: readonly Node[], keys: KeysByNode): ReachedNode[] => {
  const free = new Set(nodes.filter(({ id }) => !members.some((member) => member.id === id)));
  return members.map(({ host, facts, session }) => {
    const { address, confirmedKey } = host;
    const candidates = confirmedKey === undefined ? [] : [...free];
    const before =
      candidates.find((node) => keys.get(node) === confirmedKey) ??
      candidates.find((node) => isSameEndpoint(node, host));
    if (before) free.delete(before);
    const id = before?.id ?? host.id;
    return { id, address, facts, session, record: recordOf({ ...host, id }, facts) };
  });
};
