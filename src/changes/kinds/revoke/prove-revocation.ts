import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { error, warning } from '../../../kernel/finding.ts';
import type { Trial } from '../../../corosync/qnetd/trial.ts';
import { passedOn, planned, StepFailure, type PassedOn, type Step, type StepWork } from '../../engine/step.ts';
import { tryIfReached } from '../../steps/certificates/try-certificate.ts';

interface Input {
  readonly address: string;
  readonly port: number;
  readonly clusterName: string;
}

/** A running qnetd reads a new list about every 60 s (53 s measured). The rest is for a busy arbiter. */
const PATIENCE_MS = 120_000;
const PAUSE_MS = 1_000;

export const proveRevocation = (subject: string, hostId: string, input: Input) =>
  planned('prove-revocation', subject, hostId, input);

/**
 * Waits until qnetd refuses the node's certificate. If the node is unreachable by now, that is no reason to undo the revocation: the step
 * only warns that it could not be verified.
 */
@Injectable()
export class ProveRevocation implements Step<Input, Trial & PassedOn> {
  readonly name = 'prove-revocation';
  readonly undo = null;

  async do(work: StepWork<Input, Trial & PassedOn>): Promise<Trial & PassedOn> {
    const { subject, hostId, outputOf } = work;
    const trial = await refusedInTime(work);
    if (trial.verdict === 'accepted') throw new StepFailure(stillAccepted(subject));
    const control = outputOf('prove-acceptance', hostId) as Trial | null;
    const isProof = trial.verdict === 'refused' && control?.verdict === 'accepted';
    return isProof ? trial : { ...trial, ...passedOn(notProven(subject, control, trial)) };
  }
}

const refusedInTime = async (work: StepWork<Input, unknown>): Promise<Trial> => {
  const until = performance.now() + PATIENCE_MS;
  for (;;) {
    const trial = await tryIfReached(work);
    if (trial.verdict === 'refused' || performance.now() > until) return trial;
    await wait(PAUSE_MS, undefined, { signal: work.signal });
  }
};

const stillAccepted = (subject: string) => error('revocation_not_effective', subject, { seconds: PATIENCE_MS / 1000 });

const notProven = (subject: string, control: Trial | null, trial: Trial) =>
  warning('revocation_not_proven', subject, {
    before: control?.verdict ?? 'not tried',
    after: trial.verdict,
  });
