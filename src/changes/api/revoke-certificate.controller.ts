import { Body, Controller, Post, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { CertificatesStore } from '../../certificates/certificates.store.ts';
import { RequestJob } from '../engine/plan/request-job.ts';
import { jobSchema, planSchema, presentJob, presentPlan } from '../engine/records/jobs.schema.ts';
import type { Caller } from '../../kernel/caller.ts';
import { error } from '../../kernel/finding.ts';
import { notFound, refused } from '../../kernel/refusal.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Id, MayAlsoAnswer, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { confirmed } from '../../platform/http/schemas.ts';
import { dryRun } from '../engine/records/job-requests.schema.ts';
import { revocationOptions } from '../kinds/revoke/revocation-options.ts';

/** The body of POST /v1/certificates/{id}/revoke, where the path names the certificate. */
const newRevocation = revocationOptions
  .extend({
    dryRun,
    confirmed,
  })
  .meta({ id: 'NewRevocation' });

@Controller('v1/certificates')
export class RevokeCertificateController {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly requestJob: RequestJob,
  ) {}

  @Post(':id/revoke')
  @Operation(
    'certificates.revoke',
    'Revoke a certificate',
    'The same as a `revoke` job, for a certificate whose id you know.',
  )
  @Requires('operate')
  @Answers(
    202,
    'A `revoke` job has been queued. The arbiter refuses the certificate within about a minute, and the job verifies this. If the plan is refused: 409 with findings, and nothing was changed.',
    jobSchema,
  )
  @MayAlsoAnswer(200, 'With dryRun: the plan; nothing was changed.', planSchema)
  async revoke(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: newRevocation }) { dryRun, confirmed, ...options }: z.output<typeof newRevocation>,
    @Res({ passthrough: true }) response: Response,
  ) {
    const certificate = await this.certificates.find(this.database.read, caller.scope, id);
    if (!certificate) throw notFound('certificate');
    const { clusterId } = certificate;
    if (clusterId === null) throw refused([notOfACluster(certificate.serial)]);
    const asked = { kind: 'revoke' as const, clusterId, options: { ...options, certificateId: id }, dryRun, confirmed };
    const requested = await this.requestJob.run(caller, asked);
    if (requested.kind === 'plan') {
      response.status(200);
      return presentPlan(requested.plan);
    }
    response.setHeader('Location', `/v1/jobs/${requested.job.id}`);
    return presentJob(requested.job, requested.steps);
  }
}

const notOfACluster = (serial: string) => error('certificate_not_revocable', serial, { reason: 'not-of-a-cluster' });
