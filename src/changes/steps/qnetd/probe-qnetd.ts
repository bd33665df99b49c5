import { setTimeout as wait } from 'node:timers/promises';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { hostStep, requireOutput, StepFailure, type HostStepWork } from '../../engine/step.ts';
import { issueCertificate } from '../certificates/host-certificate.ts';
import { chooseTarget, type ProbedPort } from './probed-port.ts';
import { probeQnetd, type QnetdProbe } from '../../../corosync/probe/qnetd-probe.ts';
import { Routes } from '../../../inventory/hosts/routes.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';

interface Input extends ProbedPort {
  /** The certificate to expect, if the job has not issued one. */
  readonly keptCertificateId?: string | null;
}

/** A restarted qnetd listens within a second. The attempts are for slow hosts. */
const TRIES = 10;
const PAUSE_MS = 500;

/** Checks over the network that qnetd requires TLS and uses the certificate that was issued for it. */
export const proveQnetd = hostStep({
  name: 'probe-qnetd',
  title: 'Check that qnetd answers with its certificate',
  uses: { certificates: IssueCertificate, routes: Routes },

  async do(work: HostStepWork<Input, null>, { certificates, routes }): Promise<null> {
    const { subject, input, signal } = work;
    const certificateId = input.keptCertificateId ?? requireOutput(issueCertificate, work).certificateId;
    const expected = await certificates.issued(certificateId);
    for (let tries = 1; ; tries += 1) {
      const probed = await probeQnetd(await chooseTarget(input, routes));
      const finding = probed.ok ? differenceOf(probed.value, expected.sha256, subject) : (probed.findings[0] ?? null);
      if (finding === null) return null;
      if (tries === TRIES) throw new StepFailure(finding);
      await wait(PAUSE_MS, undefined, { signal });
    }
  },

  undo: null,
});

const differenceOf = (seen: QnetdProbe, expected: string, subject: string): Finding | null => {
  if (seen.tls !== 'required') return error('arbiter_tls_not_required', subject, { tls: seen.tls });
  if (!seen.clientCertificateRequired) return error('arbiter_asks_no_certificate', subject);
  if (seen.certificate === null || sha256(seen.certificate) !== expected) {
    return error('arbiter_certificate_differs', subject);
  }
  return null;
};
