import { unwrap } from '../../../certificates/authorities.ts';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { jobStep, type StepWork } from '../../engine/step.ts';
import { chooseTarget, type ProbedPort } from './probed-port.ts';
import { splitStandIns } from '../../../corosync/probe/split-stand-ins.ts';
import { standInName } from '../../../corosync/qnetd/voting.ts';
import { Routes } from '../../../inventory/hosts/routes.ts';

export interface Split {
  /** The stand-in node that kept the vote after the split. */
  readonly winner: number;
}

/** Splits a stand-in cluster, and checks that exactly one side keeps the vote. */
export const proveVote = jobStep({
  name: 'prove-vote',
  title: 'Have qnetd decide the split of a stand-in cluster',
  undoTitle: 'Remove the stand-in cluster',
  needsNoWindow: true,
  uses: { certificates: IssueCertificate, routes: Routes },

  async do({ job, subject, instanceId, input }: StepWork<ProbedPort, Split>, { certificates, routes }): Promise<Split> {
    const name = standInName(job.id);
    const { pem, privateKey, caPem, otherCas } = await certificates.issueBriefly({
      purpose: 'client',
      commonName: name,
      instanceId,
      arbiterId: job.arbiterId,
      jobId: job.id,
      customerId: null,
      clusterId: null,
      hostId: null,
      subject,
    });
    const cluster = { name, certificate: pem, privateKey, trustedCas: [caPem, ...otherCas.map((ca) => ca.pem)] };
    const outcome = await splitStandIns(await chooseTarget(input, routes), cluster);
    await certificates.discard(job.id, null);
    return { winner: unwrap(outcome) };
  },

  /** Its key is gone. */
  async undo({ job }: StepWork<ProbedPort, Split>, { certificates }): Promise<void> {
    await certificates.discard(job.id, null);
  },
});
