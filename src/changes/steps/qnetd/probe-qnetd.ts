import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { Routes } from '../../../inventory/hosts/routes.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import { probeQnetd, type QnetdProbe } from '../../../corosync/probe/qnetd-probe.ts';
import { planned, StepFailure, type Step, type StepWork } from '../../engine/step.ts';
import { chooseTarget, type ProbedPort } from './probed-port.ts';

interface Input extends ProbedPort {
  /** The certificate to expect, if the job has not issued one. */
  readonly keptCertificateId?: string | null;
}

interface Issued {
  readonly certificateId: string;
}

/** A restarted qnetd listens within a second. The attempts are for slow hosts. */
const TRIES = 10;
const PAUSE_MS = 500;

export const proveQnetd = (subject: string, hostId: string, input: Input) =>
  planned('probe-qnetd', subject, hostId, input);

/** Checks over the network that qnetd requires TLS and uses the certificate that was issued for it. */
@Injectable()
export class ProbeQnetd implements Step<Input, null> {
  readonly name = 'probe-qnetd';
  readonly undo = null;

  constructor(
    private readonly certificates: IssueCertificate,
    private readonly routes: Routes,
  ) {}

  async do({ hostId, subject, input, outputOf, signal }: StepWork<Input, null>): Promise<null> {
    const certificateId = input.keptCertificateId ?? (outputOf('issue-certificate', hostId) as Issued).certificateId;
    const expected = await this.certificates.issued(certificateId);
    for (let tries = 1; ; tries += 1) {
      const probed = await probeQnetd(await chooseTarget(input, this.routes));
      const finding = probed.ok ? differenceOf(probed.value, expected.sha256, subject) : (probed.findings[0] ?? null);
      if (finding === null) return null;
      if (tries === TRIES) throw new StepFailure(finding);
      await wait(PAUSE_MS, undefined, { signal });
    }
  }
}

const differenceOf = (seen: QnetdProbe, expected: string, subject: string): Finding | null => {
  if (seen.tls !== 'required') return error('arbiter_tls_not_required', subject, { tls: seen.tls });
  if (!seen.clientCertificateRequired) return error('arbiter_asks_no_certificate', subject);
  if (seen.certificate === null || sha256(seen.certificate) !== expected) {
    return error('arbiter_certificate_differs', subject);
  }
  return null;
};
