import { setTimeout as wait } from 'node:timers/promises';
import { hostStep, passedOn, StepFailure, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { tryIfReached, proveAcceptance } from '../../steps/certificates/try-certificate.ts';
import type { Trial } from '../../../corosync/qnetd/trial.ts';
import { error, warning } from '../../../kernel/finding.ts';

interface Input {
  readonly address: string;
  readonly port: number;
  readonly clusterName: string;
}

type Work = HostStepWork<Input, Trial & PassedOn>;

/** A running qnetd reads a new list about every 60 s (53 s measured). The rest is for a busy arbiter. */
const PATIENCE_MS = 120_000;
const PAUSE_MS = 1_000;

/**
 * Waits until qnetd refuses the node's certificate. If the node is unreachable by now, that is no reason to undo the revocation: the step
 * only warns that it could not be verified.
 */
export const proveRevocation = hostStep({
  name: 'prove-revocation',
  title: 'Wait until qnetd refuses the certificate',
  needsNoWindow: true,

  async do(work: Work): Promise<Trial & PassedOn> {
    const { subject, hostId, outputOf } = work;
    const trial = await refusedInTime(work);
    if (trial.verdict === 'accepted') throw new StepFailure(stillAccepted(subject));
    const control = outputOf(proveAcceptance, hostId);
    const isProof = trial.verdict === 'refused' && control?.verdict === 'accepted';
    return isProof ? trial : { ...trial, ...passedOn(notProven(subject, control, trial)) };
  },

  undo: null,
});

const refusedInTime = async (work: Work): Promise<Trial> => {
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
