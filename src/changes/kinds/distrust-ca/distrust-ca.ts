import { Injectable } from '@nestjs/common';
import type { Certificate } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { distrustObstacles } from '../../../certificates/rules/rollover-authority.ts';
import type { JobKind, JobTarget, PlanRequest } from '../../engine/job-kind.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { CaTrust, caOptions, type CaOptions, type TrustSituation } from '../../steps/certificates/ca-trust.ts';
import { deleteOldDatabases } from '../../steps/certificates/delete-old-databases.ts';
import { proveHandshake } from '../../steps/certificates/prove-handshake.ts';
import { trialOf } from '../../steps/certificates/try-certificate.ts';
import { TrustFlags } from '../../../corosync/qnetd/nss.ts';
import { hasError, warning, type Finding } from '../../../kernel/finding.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { Authorities } from '../../../certificates/authorities.ts';
import { hostStep, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { restoreDatabase, trustCa, type TrustPlace } from '../../steps/certificates/trust-authority.ts';
import { deleteForGood } from '../../steps/run-script.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';

@Injectable()
export class DistrustCa implements JobKind<CaOptions> {
  readonly name = 'distrust-ca';
  readonly description =
    'Removes a generation of the CA from the nodes of a cluster, or from an arbiter, once nothing depends on it.';
  readonly about = 'either';
  readonly changes = true;
  readonly options = caOptions;

  constructor(
    private readonly trust: CaTrust,
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly clock: Clock,
  ) {}

  async plan(request: PlanRequest<CaOptions>): Promise<Plan> {
    const situation = await this.trust.inspect(request);
    const { quorum } = situation;
    const findings = [...(await this.obstacles(request, situation)), ...situation.findings];
    return hasError(findings) ? refusal(findings, quorum) : { steps: stepsFor(request, situation), findings, quorum };
  }

  private async obstacles({ target, options }: PlanRequest<CaOptions>, { ca }: TrustSituation): Promise<Finding[]> {
    const session = this.database.read;
    const issuer = await this.certificates.issuerOf(session, target.instance.id);
    const inUse = await this.certificates.inUseOf(session, options.caId, this.clock.now());
    return distrustObstacles(
      ca,
      { instanceId: target.instance.id, issuerId: issuer?.id ?? null, users: usersOf(target, inUse) },
      target.cluster?.name ?? target.arbiter.name,
    );
  }
}

/** A node needs the CA to verify qnetd's certificate. An arbiter needs it to verify the nodes of all its clusters. */
const usersOf = ({ cluster, arbiter, served }: JobTarget, inUse: readonly Certificate[]): string[] => {
  // The certificate of a standby does not count: it is replaced before the standby serves.
  if (cluster)
    return inUse.some(({ purpose, arbiterId }) => purpose === 'server' && arbiterId === arbiter.id)
      ? [arbiter.name]
      : [];
  const shown = new Set(inUse.map(({ nodeId }) => nodeId));
  // For nodes that were deleted from the inventory, it is unknown which certificate they present.
  return served.filter(({ nodes }) => nodes.some(({ id }) => shown.has(id))).map(({ name }) => name);
};

const stepsFor = (
  { options: { caId }, target }: PlanRequest<CaOptions>,
  { hosts, votes }: TrustSituation,
): PlannedStep[] => {
  // As for `trust-ca`: on an arbiter that does not have the CA, there is nothing to do or undo.
  const standing = hosts.filter(({ trust, stage }) => stage !== null || trust !== null);
  const trial = trialOf(target);
  return inStages(
    standing
      .filter(({ trust, stage }) => stage !== null || trust !== TrustFlags.distrustedCa)
      .map(({ id, subject, database, trust, flags, stage }) =>
        distrustAuthority(subject, id, { caId, database, trust: trust ?? flags, stage, votes }),
      ),
    standing.filter(({ canTry }) => canTry).map(({ id, subject }) => proveHandshake(subject, id, trial)),
    // There is no way back from here.
    standing.map(({ id, subject, database }) => deleteAuthority(subject, id, { caId, database })),
    standing
      .filter(({ stage }) => stage !== null)
      .map(({ id, subject, database }) => deleteOldDatabases(subject, id, { live: database })),
  );
};

interface Input extends TrustPlace {
  readonly caId: string;
  /** Node votes that must be online, so that the cluster keeps quorum whatever the devices do. null on an arbiter. */
  readonly votes: number | null;
}

/** Has one host refuse all certificates of a CA from the next handshake on. The CA stays in the database for the undo. */
const distrustAuthority = hostStep({
  name: 'distrust-authority',
  title: 'Stop trusting the CA',
  undoTitle: 'Trust it again',
  needsNoWindow: true,
  uses: { authorities: Authorities },
  touchesQuorum: (direction, { votes }: Input) => direction === 'do' && votes !== null,

  async do({ host, input: { caId, database, votes, stage } }: HostStepWork<Input>, { authorities }): Promise<void> {
    const { nickname, sha256 } = await authorities.pemOf(caId);
    const onNode = votes === null || stage === null ? [] : [String(votes), stage];
    await host().change(SCRIPTS.distrustCa, { args: [database, nickname, sha256, ...onNode] });
  },

  /** On an arbiter, this step is planned only if the CA was trusted with exactly these flags. */
  async undo({ host, input }: HostStepWork<Input>, { authorities }): Promise<void> {
    if (input.stage !== null) return restoreDatabase(host(), input.stage, input.database);
    await trustCa(host(), input, await authorities.pemOf(input.caId));
  },
});

type Deletion = Pick<Input, 'caId' | 'database'>;

/** Deletes a CA that is no longer trusted, and its revocation list, from a live database. If this fails, the CA stays without any trust. */
const deleteAuthority = hostStep({
  name: 'delete-authority',
  title: 'Delete the CA from the host',
  needsNoWindow: true,
  lasting: true,
  uses: { authorities: Authorities },

  async do(
    { host, subject, input: { caId, database } }: HostStepWork<Deletion, PassedOn>,
    { authorities },
  ): Promise<PassedOn> {
    const { nickname, sha256 } = await authorities.pemOf(caId);
    const deletion = () => host().change(SCRIPTS.withdrawCa, { args: [database, nickname, sha256] });
    return deleteForGood(deletion, (cause) => warning('old_ca_kept', subject, cause));
  },

  undo: null,
});
