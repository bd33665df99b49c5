import type { JobTarget } from '../../engine/job-kind.ts';

export interface NodeToTry {
  readonly id: string;
  readonly address: string;
  readonly name: string;
  readonly clusterName: string;
}

/** A test has to end within the minute for which a standby's qnetd runs. */
const MAX_NODES = 16;

/** The nodes that test the way to a qnetd. The first nodes of all clusters come before any second one. */
export const nodesToTry = ({ served }: JobTarget): NodeToTry[] =>
  served
    .filter(({ state }) => state === 'onboarded')
    .flatMap(({ name: clusterName, nodes }) => nodes.map((node) => ({ ...node, clusterName })))
    .toSorted((one, other) => one.position - other.position)
    .slice(0, MAX_NODES)
    .map(({ id, address, name, clusterName }) => ({ id, address, name: name ?? address, clusterName }));
