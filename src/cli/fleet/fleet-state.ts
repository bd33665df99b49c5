import {
  UmpireError,
  type ClusterWithVote,
  type HostKey,
  type MaintenanceWindow,
  type Umpire,
  type Webhook,
} from '../../../client/umpire.ts';
import { collect } from '../command.ts';
import { Records } from '../onboarding/records.ts';

/** Everything that a fleet file describes, as the service has it now. */
export interface FleetState {
  readonly records: Records;
  readonly clusters: ClusterWithVote[];
  readonly hostKeys: ReadonlyMap<string, HostKey>;
  /** Only those that are not over. */
  readonly windows: readonly MaintenanceWindow[];
  /** null if the token may not see them. */
  readonly webhooks: readonly Webhook[] | null;
}

export const readFleetState = async (umpire: Umpire): Promise<FleetState> => {
  const limit = 500;
  const [records, clusters, hostKeys, windows, webhooks] = await Promise.all([
    Records.of(umpire),
    collect(umpire.clusters.all({ limit })),
    collect(umpire.hostKeys.all({ limit })),
    collect(umpire.maintenanceWindows.all({ limit })),
    collect(umpire.webhooks.all({ limit })).catch((thrown: unknown) => {
      if (thrown instanceof UmpireError && thrown.code === 'missing_scope') return null;
      throw thrown;
    }),
  ]);
  const current = windows.filter(({ to }) => Date.parse(to) > Date.now());
  return { records, clusters, hostKeys: new Map(hostKeys.map((key) => [key.id, key])), windows: current, webhooks };
};

export const confirmedKey = ({ hostKeys }: FleetState, { hostKeyId }: { hostKeyId: string }): string | undefined => {
  const key = hostKeys.get(hostKeyId);
  return key?.status === 'confirmed' ? (key.fingerprint ?? undefined) : undefined;
};

/** By the id of their customer. */
export const clustersByCustomer = ({ clusters }: FleetState): Map<string, ClusterWithVote[]> => {
  const groups = new Map<string, ClusterWithVote[]>();
  for (const cluster of clusters)
    groups
      .set(cluster.customerId, groups.get(cluster.customerId) ?? [])
      .get(cluster.customerId)
      ?.push(cluster);
  return groups;
};
