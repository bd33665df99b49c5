import type { Finding } from '../../../kernel/finding.ts';
import type { Instant } from '../../../kernel/time.ts';
import type { ListedCluster, ListedNode } from '../../clusters/rules/discovery.ts';

/** What a host says about its cluster. Nobody has vouched for it. */
export interface ClaimedCluster extends Pick<ListedCluster, 'name' | 'self'> {
  readonly nodes: readonly Pick<ListedNode, 'nodeId' | 'name' | 'isMember' | 'hostKeys'>[];
}

export interface HostReading {
  readonly at: Instant;
  /** null if it could not be read; `findings` then says why. */
  readonly cluster: ClaimedCluster | null;
  readonly findings: readonly Finding[];
}
