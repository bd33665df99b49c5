import { setTimeout as wait } from 'node:timers/promises';
import { hostStep, passedOn, StepFailure, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import type { JobTarget } from '../../engine/job-kind.ts';
import { DatabaseDirectory } from '../../../corosync/qnetd/nss.ts';
import { readTrial, type Trial } from '../../../corosync/qnetd/trial.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { voteAddressOf, votePortOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import { error, warning } from '../../../kernel/finding.ts';

/** Where to test a certificate, and for which cluster. */
export interface TrialInput {
  readonly address: string;
  readonly port: number;
  readonly clusterName: string;
  /** The database with the certificate. Defaults to the live one of the device. */
  readonly database?: string;
}

/** Tests against the qnetd instance of the job. */
export const trialOf = ({ arbiter, instance, cluster }: JobTarget): TrialInput => ({
  address: voteAddressOf(arbiter),
  port: votePortOf(instance),
  clusterName: cluster?.name ?? '',
});

/** The script itself gives up after 10 s. */
const TRIAL_MS = 15_000;
/** qnetd is a single process for all its clusters and may be busy for a moment. */
const TRIES = 3;
const PAUSE_MS = 500;

type TrialWork = Pick<HostStepWork<TrialInput>, 'host' | 'input'> & { readonly signal?: AbortSignal };

/** Tests a certificate of the node against qnetd, a few times if the result is not the expected one. */
export const tryCertificate = async (work: TrialWork, isWanted: Trial['verdict']): Promise<Trial> => {
  for (let tries = 1; ; tries += 1) {
    const trial = await tryOnce(work);
    if (trial.verdict === isWanted || tries === TRIES) return trial;
    await wait(PAUSE_MS, undefined, { signal: work.signal });
  }
};

/** @throws SshFailure, HostRefusal */
export const tryOnce = async ({ host, input }: TrialWork): Promise<Trial> => {
  const { database = DatabaseDirectory.qdevice, address, port, clusterName } = input;
  const args = [database, address, String(port), clusterName];
  return readTrial(await host().wait(SCRIPTS.tryCertificate, args, TRIAL_MS));
};

/** Tests once. If the node cannot be reached, the result is unclear. */
export const tryIfReached = async (work: TrialWork): Promise<Trial> => {
  try {
    return await tryOnce(work);
  } catch (thrown) {
    const { code, message } = hostFailure(thrown);
    if (code === 'ssh_aborted') throw thrown;
    return { verdict: 'unclear', why: message };
  }
};

/** A running qnetd may use a revocation list for about 60 s after it was withdrawn. The rest is for a busy arbiter. */
const LIST_FORGOTTEN_MS = 90_000;
const REFUSED_BY_LIST = 'SSL_ERROR_REVOKED_CERT_ALERT';

/**
 * The control for `prove-refusal`: if the certificate is accepted now, the revocation is what makes qnetd refuse it later. The node makes
 * the handshake, because its key never leaves it.
 */
export const proveAcceptance = hostStep({
  name: 'prove-acceptance',
  title: 'Check that qnetd still accepts the certificate',
  needsNoWindow: true,

  /** A certificate that is not accepted now can still be revoked. */
  do: (work: HostStepWork<TrialInput, Trial>) => tryCertificate(work, 'accepted'),

  /**
   * By now the arbiter's database trusts the certificate again. This checks that qnetd really accepts it; otherwise the job would end
   * successfully with a node that has lost its vote. An unclear result is no reason to freeze the job.
   */
  async undo(work: HostStepWork<TrialInput, Trial>): Promise<void> {
    if (work.output?.verdict !== 'accepted') return;
    const until = performance.now() + LIST_FORGOTTEN_MS;
    for (;;) {
      const trial = await tryIfReached(work);
      if (trial.verdict !== 'refused') return;
      if (trial.alert !== REFUSED_BY_LIST || performance.now() > until)
        throw new StepFailure(stillRefused(work, trial.alert));
      await wait(PAUSE_MS, undefined, { signal: work.signal });
    }
  },
});

const stillRefused = ({ subject, input, qnetd }: HostStepWork<TrialInput, Trial>, alert: string) =>
  error('certificate_still_refused', subject, { alert, unit: qnetd.unit, arbiter: input.address });

/** Tests that qnetd refuses the node's certificate (invariant 27). */
export const proveRefusal = hostStep({
  name: 'prove-refusal',
  title: 'Check that qnetd refuses the certificate',
  needsNoWindow: true,

  async do(work: HostStepWork<TrialInput, Trial & PassedOn>): Promise<Trial & PassedOn> {
    const { subject, hostId, outputOf } = work;
    const trial = await tryCertificate(work, 'refused');
    if (trial.verdict === 'accepted') throw new StepFailure(error('certificate_still_accepted', subject));
    const control = outputOf(proveAcceptance, hostId);
    const isProof = trial.verdict === 'refused' && control?.verdict === 'accepted';
    return isProof ? trial : { ...trial, ...passedOn(notProven(subject, control, trial)) };
  },

  undo: null,
});

const wordsOf = (trial: Trial | null): string =>
  trial === null || trial.verdict === 'accepted' ? '' : trial.verdict === 'refused' ? trial.alert : trial.why;

const notProven = (subject: string, control: Trial | null, trial: Trial) =>
  warning('refusal_not_proven', subject, {
    before: control?.verdict ?? 'not tried',
    after: trial.verdict,
    detail: wordsOf(trial) || wordsOf(control),
  });
