import { Controller, Get, Query } from '@nestjs/common';
import type { z } from 'zod';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import type { Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import { notFound } from '../kernel/refusal.ts';
import {
  authorityPageSchema,
  authorityQuery,
  certificatePageSchema,
  certificateQuery,
  ofClusterQuery,
  type CertificateQuery,
} from './certificates.schema.ts';
import { ListCertificates } from './list-certificates.ts';

@Controller('v1')
export class CertificatesController {
  constructor(
    private readonly database: Database,
    private readonly certificates: ListCertificates,
    private readonly clusters: ClustersStore,
  ) {}

  @Get('certificates')
  @Operation('certificates.list', 'List certificates', 'Filter by `expiresBefore` to see what ends soon.')
  @Requires('read')
  @Answers(
    200,
    'All certificates that Umpire issued, and all others that it found on hosts, newest first.',
    certificatePageSchema,
  )
  async list(
    @TheCaller() { scope }: Caller,
    @Query({ schema: certificateQuery }) { limit, cursor, ...asked }: CertificateQuery,
  ) {
    return presentPage(await this.certificates.run(scope, asked, pageRequest({ limit, cursor })));
  }

  @Get('clusters/:id/certificates')
  @Operation(
    'certificates.ofCluster',
    'List the certificates of a cluster',
    'Includes those that were replaced or revoked.',
  )
  @Requires('read')
  @Answers(200, 'The certificates that were issued to one cluster, newest first.', certificatePageSchema)
  async ofCluster(
    @TheCaller() { scope }: Caller,
    @Id() id: string,
    @Query({ schema: ofClusterQuery }) query: z.output<typeof ofClusterQuery>,
  ) {
    if (!(await this.clusters.find(this.database.read, scope, id))) throw notFound('cluster');
    return presentPage(
      await this.certificates.run(scope, { ...query, clusterId: id, origin: 'ours' }, pageRequest(query)),
    );
  }

  @Get('authorities')
  @Operation(
    'authorities.list',
    'List certificate authorities',
    'Each qnetd has its own. A rollover adds a generation.',
  )
  @Requires('read')
  @Answers(
    200,
    'All generations of Umpire’s CAs with their revocation lists, newest first. A customer’s token sees none.',
    authorityPageSchema,
  )
  async listAuthorities(
    @TheCaller() { scope }: Caller,
    @Query({ schema: authorityQuery }) { instanceId, ...query }: z.output<typeof authorityQuery>,
  ) {
    return presentPage(await this.certificates.authorities(scope, instanceId, pageRequest(query)));
  }
}
