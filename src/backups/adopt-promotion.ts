import { Injectable } from '@nestjs/common';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { readCaName } from '../certificates/rules/found-authority.ts';
import { Nickname } from '../corosync/qnetd/nss.ts';
import { ReplaceHost } from '../failover/replace-host.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { isLeftBehind } from '../inventory/arbiters/rules/dependency.ts';
import type { Finding } from '../kernel/finding.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Database } from '../platform/database/database.ts';
import { adopted } from './rules/differences.ts';
import { namedQnetds, namesInstance } from './rules/named-qnetds.ts';
import { wasPromoted, clustersConnectedTo, servesAny, type HostEvidence } from './rules/serving-host.ts';
import { SurveyHosts, type SeenCluster, type SurveyedHost } from './survey-hosts.ts';
import { hasSeparateVoteAddress, voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';

/** The standby that has taken over, and whether it has the arbiter's address now. */
export interface FoundPromotion extends SurveyedHost {
  readonly takesAddress: boolean;
}

export interface Promoted {
  /** The arbiter with its new host. */
  readonly arbiter: SurveyedHost;
  readonly finding: Finding;
}

/** Records a promotion that is newer than the backup. The standby's key is confirmed, so no person has to vouch for it. */
@Injectable()
export class AdoptPromotion {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly certificates: CertificatesStore,
    private readonly survey: SurveyHosts,
    private readonly replace: ReplaceHost,
  ) {}

  /** @returns null if the standby has not taken over */
  async find(
    arbiter: SurveyedHost,
    standby: SurveyedHost,
    clusters: readonly SeenCluster[],
    stop: AbortSignal,
  ): Promise<FoundPromotion | null> {
    const instances = await this.arbiters.instancesOf(this.database.read, EVERYTHING, arbiter.host.id);
    const evidenceOf = (surveyed: SurveyedHost) => this.evidenceOf(surveyed, instances, clusters);
    if (hasSeparateVoteAddress(arbiter.host)) {
      const hasTaken =
        (await this.replace.hasVoteAddress(arbiter.host, standby.host)) ??
        servesVoteAddress(standby, arbiter, clusters);
      if (hasTaken && (await evidenceOf(standby)).serves) return { ...standby, takesAddress: true };
    } else if (arbiter.read.findings[0]?.code === 'host_key_mismatch') {
      // This login succeeds only if the address leads to the standby's key.
      const host = { ...standby.host, address: arbiter.host.address, voteAddress: null };
      const read = await this.survey.arbiter(host, stop);
      if ((await evidenceOf({ host, read })).serves) return { host: standby.host, read, takesAddress: true };
    }
    const isPromoted = wasPromoted(await evidenceOf(arbiter), await evidenceOf(standby));
    return isPromoted ? { ...standby, takesAddress: false } : null;
  }

  async store(arbiter: Arbiter, { host: standby, read, takesAddress }: FoundPromotion): Promise<Promoted> {
    const host = await this.replace.recordPromotion(arbiter, standby, takesAddress);
    const what = takesAddress
      ? `Its standby "${standby.name}" was promoted, and has taken the address ${voteAddressOf(arbiter)}.`
      : `Its standby at ${standby.address} was promoted. The old host at ${arbiter.address} is its standby now.`;
    return { arbiter: { host, read }, finding: adopted(arbiter.name, what) };
  }

  private async evidenceOf(
    { host, read }: SurveyedHost,
    instances: readonly QnetdInstance[],
    clusters: readonly SeenCluster[],
  ): Promise<HostEvidence> {
    const address = voteAddressOf(host);
    const servers = (read.ok ? read.value.instances : [])
      .flatMap(({ certificates }) => certificates.filter(({ nickname }) => nickname === Nickname.qnetdCert))
      .map(({ description }) => description)
      .filter(({ issuer }) => instances.some(({ id }) => id.endsWith(readCaName(issuer)?.shortId ?? ' ')));
    const digests = servers.map(({ sha256 }) => sha256);
    const known = await this.certificates.withFingerprints(this.database.read, EVERYTHING, digests);
    const used = known.filter(({ state }) => state === 'installed' || state === 'superseded');
    const isNewUser = ({ cluster: { customerId, dependencies }, nodes }: SeenCluster): boolean =>
      instances.some(
        (instance) =>
          [null, customerId].includes(instance.customerId) &&
          namesInstance(namedQnetds(nodes), address, instance) &&
          !dependencies.some((dependency) => isLeftBehind(dependency, instance.id) && dependency.address === address),
      );
    return {
      serves: servers.length > 0,
      hasNewCertificate: used.length < servers.length,
      clusters: clusters.filter(isNewUser).length,
    };
  }
}

/** Whether the nodes that are connected to the arbiter's vote address arrive at the standby, and not at the arbiter's own host. */
const servesVoteAddress = (standby: SurveyedHost, arbiter: SurveyedHost, clusters: readonly SeenCluster[]): boolean => {
  const names = clustersConnectedTo(voteAddressOf(arbiter.host), arbiter.host.id, clusters);
  const serves = ({ read }: SurveyedHost): boolean => read.ok && servesAny(read.value, names);
  return serves(standby) && !serves(arbiter);
};
