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
import { isHostLost, clustersConnectedTo, servesAny } from './rules/serving-host.ts';
import type { SeenArbiter, SeenCluster, SeenNode, SurveyedHost } from './survey-hosts.ts';
import { hasSeparateVoteAddress, isLoopback, voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';

/** Follows a rebuild that is newer than the backup. Only a person can confirm the key of its host, so this takes two comparisons. */
@Injectable()
export class AdoptRebuild {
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
