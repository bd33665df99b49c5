import { Injectable } from '@nestjs/common';
import { trustObstacles } from '../../../certificates/rules/rollover-authority.ts';
import type { JobKind, PlanRequest } from '../../engine/job-kind.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { CaTrust, caOptions, type CaOptions, type TrustSituation } from '../../steps/certificates/ca-trust.ts';
import { deleteOldDatabases } from '../../steps/certificates/delete-old-databases.ts';
import { proveHandshake } from '../../steps/certificates/prove-handshake.ts';
import { trustAuthority } from '../../steps/certificates/trust-authority.ts';
import { trialOf } from '../../steps/certificates/try-certificate.ts';
import { hasError } from '../../../kernel/finding.ts';

@Injectable()
export class TrustCa implements JobKind<CaOptions> {
  readonly name = 'trust-ca';
  readonly description =
    'Makes the nodes of a cluster, or an arbiter, trust another generation of the CA as well. This costs no vote and needs no restart.';
  readonly about = 'either';
  readonly changes = true;
  readonly options = caOptions;

  constructor(private readonly trust: CaTrust) {}

  async plan(request: PlanRequest<CaOptions>): Promise<Plan> {
    const { cluster, arbiter, instance } = request.target;
    const situation = await this.trust.inspect(request);
    const { quorum } = situation;
    const obstacles = trustObstacles(situation.ca, instance.id, cluster?.name ?? arbiter.name);
    const findings = [...obstacles, ...situation.findings];
    return hasError(findings) ? refusal(findings, quorum) : { steps: stepsFor(request, situation), findings, quorum };
  }
}

const stepsFor = ({ options: { caId }, target }: PlanRequest<CaOptions>, { hosts }: TrustSituation): PlannedStep[] => {
  // For nodes, a copy of the database is kept for the undo, so the step is always safe. An arbiter that already trusts the CA is left
  // alone.
  const lacking = hosts.filter(({ trust, flags, stage }) => stage !== null || trust !== flags);
  const trial = trialOf(target);
  return inStages(
    lacking.map(({ id, subject, database, flags, stage }) =>
      trustAuthority(subject, id, { caId, database, trust: flags, stage }),
    ),
    lacking.filter(({ canTry }) => canTry).map(({ id, subject }) => proveHandshake(subject, id, trial)),
    // There is no way back from here.
    lacking
      .filter(({ stage }) => stage !== null)
      .map(({ id, subject, database }) => deleteOldDatabases(subject, id, { live: database })),
  );
};
