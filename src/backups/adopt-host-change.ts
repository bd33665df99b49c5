import { Injectable } from '@nestjs/common';
import type { Certificate } from '../certificates/certificate.entity.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { RecordReplacement } from '../inventory/arbiters/record-replacement.ts';
import { awaitsNewHost } from '../inventory/arbiters/rules/former-host.ts';
import { HostKeys } from '../inventory/hosts/host-keys.ts';
import { HostsStore } from '../inventory/hosts/hosts.store.ts';
import { ReachHosts } from '../inventory/hosts/reach-hosts.ts';
import type { Finding } from '../kernel/finding.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { AdoptCertificates } from './adopt-certificates.ts';
import { RestoresStore } from './restores.store.ts';
import {
  adopted,
  lostHost,
  otherServer,
  otherVoteAddress,
  standbyInPlace,
  unknownHost,
  unknownSshAddress,
  type Connections,
} from './rules/differences.ts';
import {
  isHostLost,
  clustersConnectedTo,
  servesAny,
  namedQnetds,
  namesInstance,
  wasPromoted,
  type HostEvidence,
} from './rules/serving-host.ts';
import { type SeenArbiter, type SeenCluster, type SeenNode, type SurveyedHost, SurveyHosts } from './survey-hosts.ts';
import { hasSeparateVoteAddress, isLoopback, voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';
import { readCaName } from '../certificates/rules/found-authority.ts';
import { Nickname } from '../corosync/qnetd/nss.ts';
import { ReplaceHost } from '../failover/replace-host.ts';
import { isLeftBehind } from '../inventory/arbiters/rules/dependency.ts';

/** The standby that has taken over, and whether it has the arbiter's address now. */
export interface FoundPromotion extends SurveyedHost {
  readonly takesAddress: boolean;
}

export interface Promoted {
  /** The arbiter with its new host. */
  readonly arbiter: SurveyedHost;
  readonly finding: Finding;
}

/** Whether the nodes that are connected to the arbiter's vote address arrive at the standby, and not at the arbiter's own host. */
const servesVoteAddress = (standby: SurveyedHost, arbiter: SurveyedHost, clusters: readonly SeenCluster[]): boolean => {
  const names = clustersConnectedTo(voteAddressOf(arbiter.host), arbiter.host.id, clusters);
  const serves = ({ read }: SurveyedHost): boolean => read.ok && servesAny(read.value, names);
  return serves(standby) && !serves(arbiter);
};

/**
 * Follows a promotion or a rebuild that is newer than the backup. The standby's key is confirmed already. That of a rebuilt host only a person
 * can confirm, so this takes two comparisons.
 */
@Injectable()
export class AdoptHostChange {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly store: CertificatesStore,
    private readonly certificates: AdoptCertificates,
    private readonly restores: RestoresStore,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly reach: ReachHosts,
    private readonly replacement: RecordReplacement,
    private readonly survey: SurveyHosts,
    private readonly replace: ReplaceHost,
  ) {}

  /** @returns how to bring the votes back, if the standby or an empty machine has taken the place of the arbiter's host */
  async adviseIfLost(
    { host, read }: SurveyedHost,
    standby: SurveyedHost | undefined,
    clusters: readonly SeenCluster[],
  ): Promise<Finding | null> {
    const failure = read.findings[0]?.code;
    if (standby && failure === 'host_key_mismatch' && (await this.leadsTo(host, standby.host))) {
      // Nodes that use an address on no record have followed a rebuild, which a promotion would undo.
      if ((await this.unknownAddress(host, standby.host, clusters)) !== null) return null;
      const serves = standby.read.ok ? standby.read.value.instances.length > 0 : null;
      return standbyInPlace(host, { name: standby.host.name, serves }, connectionsTo(host, clusters));
    }
    const nodes = nodesOf(host, clusters);
    const hasClients = nodes.length === 0 ? null : nodes.some(({ connectedTo }) => connectedTo !== null);
    const isLost = isHostLost({ failure, isLocal: isLoopback(host.address), hasClients });
    return isLost ? lostHost(host.name, voteAddressOf(host)) : null;
  }

  /** @returns how to confirm the arbiter's new host or vote address; null if nothing points to one */
  async advise(
    { host, read }: SurveyedHost,
    standby: Arbiter | undefined,
    clusters: readonly SeenCluster[],
  ): Promise<Finding | null> {
    const hasOtherKey = read.findings[0]?.code === 'host_key_mismatch';
    const dialled = await this.unknownAddress(host, standby, clusters);
    if (dialled !== null && read.ok && servesAny(read.value, clustersConnectedTo(dialled, host.id, clusters)))
      return otherVoteAddress(host, dialled);
    const address = dialled ?? (hasOtherKey ? host.address : null);
    if (address === null) return isServedElsewhere({ host, read }, clusters) ? unknownSshAddress(host) : null;
    const confirm = unknownHost(host, address, await this.keyAt(host, address));
    return isLoopback(address) ? otherServer(host.name, connectionsTo(host, clusters), confirm) : confirm;
  }

  /**
   * Records that another machine has taken the arbiter's address, so that nodes refuse the old one. That is so if a person had to confirm a
   * new key after a restore, and qnetd has another certificate too.
   */
  async recordTakeOver(tx: Transaction, arbiter: Arbiter, seen: SeenArbiter): Promise<Finding[]> {
    const { id, name, hostKeyId } = arbiter;
    const address = voteAddressOf(arbiter);
    const confirmedAt = (await this.hosts.findHostKey(tx, EVERYTHING, hostKeyId))?.confirmedAt;
    for (const instance of await this.arbiters.instancesOf(tx, EVERYTHING, id)) {
      const replaced = await this.replacedCertificate(tx, instance, seen);
      if (!replaced || !confirmedAt || !(await this.restores.anyBetween(tx, replaced.createdAt, confirmedAt))) continue;
      await this.replacement.run(tx, id, { old: { address, hostKey: null }, newAddress: address, isReturn: false });
      return [adopted(name, `Another host has taken the address ${address}.`)];
    }
    return [];
  }

  private keyAt({ sshPort: port, via }: Arbiter, address: string): Promise<string | null> {
    return this.hostKeys.read({ customerId: null, address, port, via }, 'provider');
  }

  private async leadsTo(arbiter: Arbiter, standby: Arbiter): Promise<boolean> {
    const key = await this.keyAt(arbiter, arbiter.address);
    return key !== null && key === (await this.reach.confirmedKeyOf(standby));
  }

  /** The server certificate on record, if the instance runs with another one and no change of host explains that yet. */
  private async replacedCertificate(
    tx: Transaction,
    instance: QnetdInstance,
    seen: SeenArbiter,
  ): Promise<Certificate | null> {
    const recorded = await this.store.find(tx, EVERYTHING, instance.serverCertificateId ?? '');
    const there = seen.instances.find(({ port }) => port === instance.port);
    if (!there || awaitsNewHost(instance)) return null;
    return there.certificates.some(({ description }) => description.sha256 === recorded?.sha256) ? null : recorded;
  }

  /** An address that is on no record, at which a cluster uses the CA of one of the arbiter's instances. */
  private async unknownAddress(
    arbiter: Arbiter,
    standby: Arbiter | undefined,
    clusters: readonly SeenCluster[],
  ): Promise<string | null> {
    const session = this.database.read;
    for (const instance of await this.arbiters.instancesOf(session, EVERYTHING, arbiter.id)) {
      const known = [
        voteAddressOf(arbiter),
        standby && voteAddressOf(standby),
        ...instance.formerHosts.map((former) => former.address),
      ];
      for (const { view, certificate } of nodesOf(arbiter, clusters)) {
        const net = view.quorum.device?.net;
        if (!certificate || !net || known.includes(net.host.toLowerCase())) continue;
        if (await this.certificates.issuerOf(session, instance.id, certificate)) return net.host.toLowerCase();
      }
    }
    return null;
  }

  /** @returns null if the standby has not taken over */
  async findPromotion(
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

  async storePromotion(arbiter: Arbiter, { host: standby, read, takesAddress }: FoundPromotion): Promise<Promoted> {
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
    const known = await this.store.withFingerprints(this.database.read, EVERYTHING, digests);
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

const nodesOf = ({ id }: Arbiter, clusters: readonly SeenCluster[]): SeenNode[] =>
  clusters.filter(({ cluster }) => cluster.arbiterId === id).flatMap(({ nodes }) => nodes);

const connectionsTo = (arbiter: Arbiter, clusters: readonly SeenCluster[]): Connections => {
  const voteAddress = voteAddressOf(arbiter);
  const nodes = nodesOf(arbiter, clusters);
  const connected = nodes.filter(({ connectedTo }) => connectedTo === voteAddress);
  return { voteAddress, read: nodes.length, connected: connected.length };
};

/** Nodes get their vote at the vote address, although the host on record is silent or runs no qnetd. */
const isServedElsewhere = ({ host, read }: SurveyedHost, clusters: readonly SeenCluster[]): boolean =>
  hasSeparateVoteAddress(host) &&
  (!read.ok || read.value.instances.length === 0) &&
  clustersConnectedTo(voteAddressOf(host), host.id, clusters).length > 0;
