import { Module } from '@nestjs/common';
import { ArbitersModule } from '../inventory/arbiters/arbiters.module.ts';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { HostsModule } from '../inventory/hosts/hosts.module.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Authorities, CaKeys } from './authorities.ts';
import { CertificatesController } from './certificates.controller.ts';
import { CertificatesStore } from './certificates.store.ts';
import { RevocationListsStore } from './revocation-lists.store.ts';
import { FollowRestoredHosts } from './follow-restored-hosts.ts';
import { Generations } from './generations.ts';
import { IssueCertificate } from './issue-certificate.ts';
import { ImportRevocations } from './import-revocations.ts';
import { ListCertificates } from './list-certificates.ts';
import { RecordExpiry, WatchCertificates } from './watch-certificates.ts';
import { RecordSightings } from './record-sightings.ts';
import { RefusedClients } from './refused-clients.ts';
import { Revocations } from './revocations.ts';
import { SightingsStore } from './sightings.store.ts';
import { Pkcs11Token } from './token/pkcs11-token.ts';
import { Pkcs11Tool } from './token/pkcs11-tool.ts';

@Module({
  imports: [HostsModule, ArbitersModule, ClustersModule],
  controllers: [CertificatesController],
  providers: [
    {
      provide: Pkcs11Token,
      useFactory: ({ pkcs11 }: Config) => pkcs11 && new Pkcs11Token(new Pkcs11Tool(pkcs11)),
      inject: [CONFIG],
    },
    CertificatesStore,
    CaKeys,
    Authorities,
    Generations,
    IssueCertificate,
    Revocations,
    RevocationListsStore,
    ImportRevocations,
    SightingsStore,
    RecordSightings,
    FollowRestoredHosts,
    RecordExpiry,
    WatchCertificates,
    ListCertificates,
    RefusedClients,
  ],
  exports: [
    SightingsStore,
    CertificatesStore,
    ListCertificates,
    IssueCertificate,
    Authorities,
    Generations,
    Revocations,
    RevocationListsStore,
    ImportRevocations,
    RefusedClients,
    WatchCertificates,
    FollowRestoredHosts,
  ],
})
export class CertificatesModule {}
