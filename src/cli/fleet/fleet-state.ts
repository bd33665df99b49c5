import {
  UmpireError,
  type ClusterWithVote,
  type HostKey,
  type JumpHost,
  type MaintenanceWindow,
  type Umpire,
  type Webhook,
} from '../../../client/umpire.ts';
import { Records } from '../onboarding/records.ts';

/** Everything that a fleet file describes, as the service has it now. */
export interface FleetState {
  readonly records: Records;
  readonly clusters: ClusterWithVote[];
  readonly jumpHosts: readonly JumpHost[];
  readonly hostKeys: ReadonlyMap<string, HostKey>;
  /** Only those that are not over. */
  readonly windows: readonly MaintenanceWindow[];
  /** null if the token may not see them. */
  readonly webhooks: readonly Webhook[] | null;
}

export const readFleetState = async (umpire: Umpire): Promise<FleetState> => {
  const limit = 500;
  const [records, clusters, jumpHosts, hostKeys, windows, webhooks] = await Promise.all([
    Records.of(umpire),
    Array.fromAsync(umpire.clusters.all({ limit })),
    Array.fromAsync(umpire.jumpHosts.all({ limit })),
    Array.fromAsync(umpire.hostKeys.all({ limit })),
    Array.fromAsync(umpire.maintenanceWindows.all({ limit })),
    Array.fromAsync(umpire.webhooks.all({ limit })).catch((thrown: unknown) => {
      if (thrown instanceof UmpireError && thrown.code === 'missing_scope') return null;
      throw thrown;
    }),
  ]);
  const current = windows.filter(({ to, haNode }) => Date.parse(to) > Date.now() && !haNode);
  return {
    records,
    clusters,
    jumpHosts,
    hostKeys: new Map(hostKeys.map((key) => [key.id, key])),
    windows: current,
    webhooks,
  };
};

export const confirmedKey = ({ hostKeys }: FleetState, { hostKeyId }: { hostKeyId: string }): string | undefined => {
  const key = hostKeys.get(hostKeyId);
  return key?.status === 'confirmed' ? (key.fingerprint ?? undefined) : undefined;
};

/** As the file has it: the name of a jump host, or the id of a tunnel. undefined for a direct connection. */
export const routeName = ({ jumpHosts }: FleetState, via: string | null | undefined): string | undefined =>
  jumpHosts.find(({ id }) => id === via)?.name ?? via ?? undefined;

/** By the id of their customer. */
export const clustersByCustomer = ({ clusters }: FleetState): Map<string, ClusterWithVote[]> =>
  Map.groupBy(clusters, ({ customerId }) => customerId);
