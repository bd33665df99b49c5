import { Injectable } from '@nestjs/common';
import { unwrap } from '../../../certificates/authorities.ts';
import { IssueCertificate, type BriefCredentials } from '../../../certificates/issue-certificate.ts';
import type { SerialNumber } from '../../../certificates/rules/serial.ts';
import { Routes } from '../../../inventory/hosts/routes.ts';
import { splitStandIns } from '../../../corosync/probe/split-stand-ins.ts';
import { standInName } from '../../../corosync/qnetd/voting.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import { chooseTarget, type ProbedPort } from './probed-port.ts';

type Input = ProbedPort;

interface Output {
  /** The stand-in node that kept the vote after the split. */
  readonly winner: number;
}

export const proveVote = (subject: string, input: Input) => planned('prove-vote', subject, null, input);

/** Splits a stand-in cluster, and checks that exactly one side keeps the vote. */
@Injectable()
export class ProveVote implements Step<Input, Output> {
  readonly name = 'prove-vote';

  constructor(
    private readonly certificates: IssueCertificate,
    private readonly routes: Routes,
  ) {}

  async do(work: StepWork<Input, Output>): Promise<Output> {
    const { job, subject, input } = work;
    const name = standInName(job.id);
    const { pem, privateKey, caPem, otherCas } = await this.certificates.issueBriefly({
      purpose: 'client',
      commonName: name,
      instanceId: job.instanceId ?? '',
      arbiterId: job.arbiterId,
      jobId: job.id,
      customerId: null,
      clusterId: null,
      hostId: null,
      subject,
    });
    const cluster = { name, certificate: pem, privateKey, trustedCas: [caPem, ...otherCas.map((ca) => ca.pem)] };
    const outcome = await splitStandIns(await chooseTarget(input, this.routes), cluster);
    await this.undo(work);
    return { winner: unwrap(outcome) };
  }

  /** The step for a proof that has recorded this serial. It adds nothing to the list of certificates. */
  withSerial(serial: SerialNumber): Step<Input, Output> {
    let signed: Promise<BriefCredentials> | undefined;
    const prove = async ({ job, input }: StepWork<Input, Output>): Promise<Output> => {
      const name = standInName(job.id);
      // A second attempt must not sign another key with the same serial.
      signed ??= this.certificates.signBriefly(job.instanceId ?? '', name, serial);
      const cluster = { name, ...(await signed) };
      return { winner: unwrap(await splitStandIns(await chooseTarget(input, this.routes), cluster)) };
    };
    return { name: this.name, do: prove, undo: null };
  }

  /** Its key is gone. */
  async undo({ job }: StepWork<Input, Output>): Promise<void> {
    await this.certificates.discard(job.id, null);
  }
}
