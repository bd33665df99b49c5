import { Inject, Injectable } from '@nestjs/common';
import { z } from 'zod';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import type { Certificate } from '../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../certificates/certificates.store.ts';
import { hasError, info } from '../../kernel/finding.ts';
import type { ArbiterFacts } from '../../corosync/facts/arbiter-facts.ts';
import { inStages, refusal, type Plan } from '../rules/jobs/plan.ts';
import { placeOf } from '../../corosync/qnetd/instance-place.ts';
import { SERVER_COMMON_NAME } from '../../certificates/rules/subject.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { Database } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { JobKind, JobTarget, PlanRequest } from '../job-kind.ts';
import { customerOption } from '../instance-of-job.ts';
import { probeArbiter } from '../probe-hosts.ts';
import { instancePlace } from '../nss-places.ts';
import { distrustCertificates } from '../steps/distrust-certificates.ts';
import { installPackages, forgetPackages } from '../steps/install-packages.ts';
import { installCertificate, issueCertificate, requestKey } from '../steps/host-certificate.ts';
import { proveQnetd } from '../steps/probe-qnetd.ts';
import { publishRevocations } from '../steps/publish-revocations.ts';
import { obstaclesOf, servesOurs } from './rules/obstacles.ts';
import { recordPreparation } from './record-preparation.ts';
import { startQnetd } from '../steps/run-qnetd.ts';

const options = z.strictObject(customerOption);

/** Turns a host into an arbiter: qnetd with a certificate of our CA, which requires TLS and runs unprivileged. */
@Injectable()
export class PrepareArbiter implements JobKind<z.output<typeof options>> {
  readonly name = 'prepare-arbiter';
  readonly about = 'arbiter';
  readonly changes = true;
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly arbiters: ArbitersStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async plan({ jobId, target, openHost }: PlanRequest<z.output<typeof options>>): Promise<Plan> {
    const { arbiter, instance } = target;
    const seen = await probeArbiter(arbiter, instance, openHost, this.clock);
    const { found } = seen;
    if ('unreachable' in found) return refusal([found.unreachable]);
    const obstacles = obstaclesOf(found.facts, seen);
    if (hasError(obstacles)) return refusal(obstacles);
    if (instance.state === 'prepared' && servesOurs(found.facts)) {
      return {
        steps: [],
        findings: [
          ...obstacles,
          info('already_prepared', arbiter.name, `"${arbiter.name}" is already prepared, so there is nothing to do.`),
        ],
        quorum: null,
      };
    }
    const session = this.database.read;
    const trusted = (await this.certificates.trustedOf(session, instance.id)).map((ca) => ca.id);
    const revoked = await this.certificates.refusedUnder(session, EVERYTHING, trusted, this.clock.now());
    const caIds = trusted.filter((caId) => revoked.some((one) => one.caId === caId));
    const shared = await this.arbiters.instanceFor(session, arbiter.id, null);
    const known = { revoked, caIds, quietStock: shared === null };
    return { steps: stepsFor(jobId, target, found.facts, known), findings: obstacles, quorum: null };
  }
}

interface Known {
  readonly revoked: readonly Certificate[];
  readonly caIds: readonly string[];
  /** Whether to stop Debian's own service, because this arbiter has no shared instance. */
  readonly quietStock: boolean;
}

const stepsFor = (
  jobId: string,
  { arbiter, instance }: JobTarget,
  facts: ArbiterFacts,
  { revoked, caIds, quietStock }: Known,
) => {
  const { id, name, address } = arbiter;
  const missing = ['corosync-qnetd', 'libnss3-tools'].filter((needed) => !facts.packages.has(needed));
  const packages = missing.length > 0 ? { packages: missing, record: `/var/lib/umpire/packages-${jobId}` } : null;
  const qnetd = placeOf(instance);
  const unit = facts.units.get(qnetd.unit);
  const before = { wasEnabled: unit?.enabled === 'enabled', wasActive: unit?.active === 'active' };
  const place = instancePlace(jobId, qnetd);
  return inStages(
    packages ? [installPackages(name, id, packages)] : [],
    [requestKey(name, id, place)],
    [issueCertificate(name, id, { purpose: 'server', instanceId: instance.id, commonName: SERVER_COMMON_NAME })],
    [installCertificate(name, id, place)],
    // A new database trusts everything that our CAs have signed, including what was revoked since.
    ...caIds.map((caId) => [publishRevocations(name, id, { caId, revoke: null })]),
    revoked.length > 0 ? [distrustCertificates(name, id, revoked)] : [],
    [startQnetd(name, id, { ...before, quietStock })],
    [proveQnetd(name, id, { address, port: instance.port })],
    packages ? [forgetPackages(name, id, { record: packages.record })] : [],
    [recordPreparation(name, { instanceId: instance.id })],
  );
};
