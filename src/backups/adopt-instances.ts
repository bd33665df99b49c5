import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { caKeyMissing, hasNoKey, readCaName } from '../certificates/rules/found-authority.ts';
import type { SeenCertificate } from '../certificates/seen-certificates.ts';
import { isIssuedBy } from '../certificates/x509/describe-certificate.ts';
import { prepareCommand } from '../changes/kinds/prepare-arbiter/rules/command.ts';
import { Nickname } from '../corosync/qnetd/nss.ts';
import { isStandIn } from '../corosync/qnetd/voting.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { newInstance } from '../inventory/arbiters/ensure-instance.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { Transaction } from '../platform/database/database.ts';
import { plainAddress } from '../votes/rules/addresses.ts';
import { AdoptCertificates } from './adopt-certificates.ts';
import { adopted, adoptedDetail, differs } from './rules/differences.ts';
import type { SeenCluster, SeenInstance } from './survey-hosts.ts';

/** Makes the records of qnetd instances say what their arbiter has. */
@Injectable()
export class AdoptInstances {
  constructor(
    private readonly arbiters: ArbitersStore,
    private readonly customers: CustomersStore,
    private readonly clusters: ClustersStore,
    private readonly store: CertificatesStore,
    private readonly certificates: AdoptCertificates,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** Comes before the clusters, whose certificates need their CAs. */
  async found(
    tx: Transaction,
    arbiter: Arbiter,
    seen: SeenInstance,
    clusters: readonly SeenCluster[],
  ): Promise<Finding[]> {
    const subject = `${arbiter.name}:${seen.port}`;
    const server = seen.certificates.find(({ nickname }) => nickname === Nickname.qnetdCert);
    const shortId = readCaName(server?.description.issuer ?? '')?.shortId;
    const recorded = await this.arbiters.instancesOf(tx, EVERYTHING, arbiter.id);
    const known = recorded.find(({ port }) => port === seen.port);
    if (!server || !shortId || (known && !known.id.endsWith(shortId)))
      return [
        differs(
          subject,
          'The qnetd on this port is not the one on record. Retire the recorded one as gone, and compare again.',
        ),
      ];
    const instance = known ?? (await this.create(tx, arbiter, seen, { shortId, recorded, clusters }));
    const findings = known
      ? []
      : [adopted(subject, `This qnetd is newer than the backup. It belongs to customer ${instance.customerId}.`)];
    for (const change of await this.certificates.authorities(tx, instance.id, seen.certificates, server))
      findings.push(adopted(subject, change));
    return [...findings, ...(await this.adoptServer(tx, subject, instance, server, seen.jobId))];
  }

  /** Comes after the clusters. @param seen undefined if its arbiter does not have it */
  async recorded(
    tx: Transaction,
    arbiter: Arbiter,
    instance: QnetdInstance,
    seen: SeenInstance | undefined,
  ): Promise<Finding[]> {
    const subject = `${arbiter.name}:${instance.port}`;
    const served = await this.clusters.ofInstance(tx, EVERYTHING, instance.id);
    if (!seen && served.some(({ state }) => state === 'onboarded'))
      return [
        differs(
          subject,
          `This qnetd has clusters, but its host does not start it. After "umpire unfreeze", run "${prepareCommand(arbiter.name, instance.customerId)}".`,
        ),
      ];
    if (!seen) {
      await this.certificates.supersede(tx, await this.store.find(tx, EVERYTHING, instance.serverCertificateId ?? ''));
      await this.arbiters.updateInstance(tx, { ...instance, state: 'unprepared', serverCertificateId: null });
      const data = { instanceId: instance.id, arbiterId: arbiter.id };
      await this.audit.record(tx, THE_SERVICE, null, { kind: 'instance.unprepared', data });
      return [adopted(subject, 'This qnetd was retired.')];
    }
    const newest = await this.store.newestOf(tx, instance.id);
    const strangers = seen.clients.filter(
      ({ name }) => !isStandIn(name) && !served.some((cluster) => cluster.name === name),
    );
    return [
      ...(newest && hasNoKey(newest) ? [caKeyMissing(subject)] : []),
      ...strangers.map(({ name, clients }) => {
        const from = clients.map(({ address }) => plainAddress(address)).join(', ');
        const owner = instance.customerId === null ? '' : ` for customer ${instance.customerId}`;
        return differs(
          subject,
          `Cluster "${name}" (${from}) gets its vote here, but is not on record. Register it${owner}, and compare again.`,
        );
      }),
    ];
  }

  private async adoptServer(
    tx: Transaction,
    subject: string,
    instance: QnetdInstance,
    server: SeenCertificate,
    jobId: string,
  ): Promise<Finding[]> {
    const { id: instanceId, arbiterId, port, serverCertificateId: before } = instance;
    const place = {
      purpose: 'server',
      state: 'installed',
      customerId: null,
      arbiterId,
      clusterId: null,
      nodeId: arbiterId,
      jobId,
    } as const;
    const { certificate } = (await this.certificates.one(tx, instanceId, server, place)) ?? {};
    if (!certificate)
      return [differs(subject, 'No CA of this qnetd has signed its certificate. Find out who installed it.')];
    if (certificate.id === before && instance.state === 'prepared') return [];
    const { id: serverCertificateId, caId } = certificate;
    await this.certificates.supersede(tx, await this.store.find(tx, EVERYTHING, before ?? ''));
    await this.arbiters.updateInstance(tx, { ...instance, state: 'prepared', caId, serverCertificateId });
    const data = { instanceId, arbiterId, port, serverCertificateId };
    if (instance.state !== 'prepared')
      await this.audit.record(tx, THE_SERVICE, null, { kind: 'instance.prepared', data });
    // It has another one after every take-over.
    return [adoptedDetail('routine', subject, `qnetd runs with certificate ${certificate.serial}.`)];
  }

  private async create(
    tx: Transaction,
    arbiter: Arbiter,
    { isShared, port, certificates }: SeenInstance,
    known: { shortId: string; recorded: readonly QnetdInstance[]; clusters: readonly SeenCluster[] },
  ): Promise<QnetdInstance> {
    const cas = certificates.filter(({ description }) => description.isCa);
    const isServed = ({ nodes }: SeenCluster): boolean =>
      nodes.some(({ certificate }) => certificate && cas.some(({ der }) => isIssuedBy(certificate.der, der)));
    const owner = known.clusters.find(isServed)?.cluster.customerId;
    const isFree = owner !== undefined && !known.recorded.some(({ customerId }) => customerId === owner);
    const customerId = isShared
      ? null
      : isFree
        ? owner
        : await this.unknownCustomer(tx, `Unknown customer on ${arbiter.name}:${port}`);
    const draft = newInstance(arbiter.id, { customerId, port });
    // The names of its CAs contain the end of its id.
    const instance = { ...draft, id: draft.id.slice(0, -known.shortId.length) + known.shortId };
    await this.arbiters.insertInstance(tx, instance);
    const data = { instanceId: instance.id, arbiterId: arbiter.id, port };
    await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'instance.created', data });
    return instance;
  }

  /** Hosts do not know the names of customers. A person renames this one. */
  private async unknownCustomer(tx: Transaction, name: string): Promise<string> {
    const id = randomUUIDv7();
    const now = this.clock.now();
    await this.customers.insert(
      tx,
      { id, name, requiresApproval: false, notes: null, version: 1, createdAt: now, updatedAt: now },
      [],
    );
    await this.audit.record(tx, THE_SERVICE, id, { kind: 'customer.created', data: { customerId: id, name } });
    return id;
  }
}
