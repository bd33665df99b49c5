import { Injectable } from '@nestjs/common';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { isBeingReplaced, refusalOf, type RefusedClient } from './rules/refusal.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { CertificatesStore } from './certificates.store.ts';
import { SightingsStore } from './sightings.store.ts';

/** Finds the nodes that qnetd will refuse at their next handshake, from recorded certificates and the last scan of the arbiters. */
@Injectable()
export class RefusedClients {
  constructor(
    private readonly certificates: CertificatesStore,
    private readonly sightings: SightingsStore,
    private readonly clock: Clock,
  ) {}

  /** The nodes of these clusters that will be refused, even if they are still connected. */
  async of(session: Session, clusters: readonly ClusterWithNodes[]): Promise<RefusedClient[]> {
    const onboarded = clusters.filter(({ state }) => state === 'onboarded');
    const clusterIds = onboarded.map(({ id }) => id);
    const shown = await this.certificates.shownOf(session, EVERYTHING, clusterIds);
    const untrusted = await this.untrusted(session);
    const now = this.clock.now();
    return onboarded.flatMap(({ name: cluster, nodes }) =>
      nodes.flatMap(({ id: hostId, nodeId, address }) => {
        const certificate = shown.get(hostId);
        if (!certificate) return [];
        const { notAfter, state, createdAt, caId } = certificate;
        const revokedAt = state === 'revoked' ? (certificate.revokedAt ?? createdAt) : null;
        const refusal = refusalOf({ notAfter, revokedAt, untrustedSince: untrusted.get(caId) }, now);
        const replaced = isBeingReplaced(revokedAt, certificate.revocationReason, now) && { isBeingReplaced: true };
        return refusal ? [{ ...refusal, cluster, hostId, nodeId, address, ...replaced }] : [];
      }),
    );
  }

  /** The clusters with nodes that may be refused although their certificates have not expired. */
  async suspects(session: Session): Promise<string[]> {
    const untrusted = await this.untrusted(session);
    return this.certificates.clustersRefused(session, [...untrusted.keys()], this.clock.now());
  }

  /** The CAs that their arbiters do not trust, with the time since when; null if the trust was not removed by this service. */
  private async untrusted(session: Session): Promise<ReadonlyMap<string, Instant | null>> {
    const seen = await this.sightings.untrustedAuthorities(session);
    const distrusted = await this.certificates.distrustedAuthorities(session);
    return new Map([
      ...seen.map((id) => [id, null] as const),
      ...distrusted.map(({ id, distrustedAt }) => [id, distrustedAt] as const),
    ]);
  }
}
