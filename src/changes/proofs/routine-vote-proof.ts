import { Injectable } from '@nestjs/common';
import { unwrap } from '../../certificates/authorities.ts';
import { IssueCertificate, type BriefCredentials } from '../../certificates/issue-certificate.ts';
import type { SerialNumber } from '../../certificates/rules/serial.ts';
import type { Step, StepWork } from '../engine/step.ts';
import { chooseTarget, proveVote, type ProbedPort, type Split } from '../steps/qnetd/prove-qnetd.ts';
import { splitStandIns } from '../../corosync/probe/split-stand-ins.ts';
import { standInName } from '../../corosync/qnetd/voting.ts';
import { Routes } from '../../inventory/hosts/routes.ts';

type Work = StepWork<ProbedPort, Split>;

/** Replaces the step `prove-vote` in a proof that runs without a job. */
@Injectable()
export class RoutineVoteProof {
  constructor(
    private readonly certificates: IssueCertificate,
    private readonly routes: Routes,
  ) {}

  /** The step for a proof that has recorded this serial. It adds nothing to the list of certificates. */
  withSerial(serial: SerialNumber): Step<ProbedPort, Split> {
    let signed: Promise<BriefCredentials> | undefined;
    const prove = async ({ job, instanceId, input }: Work): Promise<Split> => {
      const name = standInName(job.id);
      // A second attempt must not sign another key with the same serial.
      signed ??= this.certificates.signBriefly(instanceId, name, serial);
      const cluster = { name, ...(await signed) };
      return { winner: unwrap(await splitStandIns(await chooseTarget(input, this.routes), cluster)) };
    };
    return { name: proveVote.declaration.name, do: prove, undo: null };
  }
}
