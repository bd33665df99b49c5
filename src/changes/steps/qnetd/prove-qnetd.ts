import { setTimeout as wait } from 'node:timers/promises';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { hostStep, requireOutput, StepFailure, jobStep, type HostStepWork, type StepWork } from '../../engine/step.ts';
import { issueCertificate } from '../certificates/host-certificate.ts';
import { probeQnetd, type QnetdProbe, type ProbeTarget } from '../../../corosync/probe/qnetd-probe.ts';
import { Routes } from '../../../inventory/hosts/routes.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { hasSeparateVoteAddress, voteAddressOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import type { HostAddress } from '../../../kernel/names.ts';
import { unwrap } from '../../../certificates/authorities.ts';
import { splitStandIns } from '../../../corosync/probe/split-stand-ins.ts';
import { standInName } from '../../../corosync/qnetd/voting.ts';
import type { JobTarget } from '../../engine/job-kind.ts';

/** Where the service itself connects to a qnetd. */
export interface ProbedPort {
  /** The one that nodes dial. */
  readonly address: string;
  readonly port: number;
  /** Missing if it is the same. */
  readonly sshAddress?: string;
  /** The route to the SSH address; missing for a direct connection. */
  readonly via?: string;
}

export const probedPort = (host: Arbiter, { port }: QnetdInstance): ProbedPort => ({
  address: voteAddressOf(host),
  port,
  ...(hasSeparateVoteAddress(host) && { sshAddress: host.address }),
  ...(host.via !== null && { via: host.via }),
});

const NOT_REACHED: readonly string[] = ['qnetd_timeout', 'qnetd_refused', 'qnetd_unreachable'];

/**
 * The vote address, if the service gets through to it. Many routers do not lead from the inside to their own public address, and the port's
 * firewall knows the service only by its way to the SSH address.
 */
export const chooseTarget = async (probed: ProbedPort, routes: Routes): Promise<ProbeTarget> => {
  const { address, port, sshAddress, via = null } = probed;
  if (sshAddress !== undefined) {
    const asNodesDial = { host: address as HostAddress, port };
    const { findings } = await probeQnetd(asNodesDial);
    if (!findings.some(({ code }) => NOT_REACHED.includes(code))) return asNodesDial;
  }
  const host = (sshAddress ?? address) as HostAddress;
  return { host, port, route: await routes.to({ address: host, via }, null, 'provider') };
};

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

export interface NodeToTry {
  readonly id: string;
  readonly address: string;
  readonly name: string;
  readonly clusterName: string;
}

/** A test has to end within the minute for which a standby's qnetd runs. */
const MAX_NODES = 16;

/** The nodes that test the way to a qnetd. The first nodes of all clusters come before any second one. */
export const nodesToTry = ({ served }: JobTarget): NodeToTry[] =>
  served
    .filter(({ state }) => state === 'onboarded')
    .flatMap(({ name: clusterName, nodes }) => nodes.map((node) => ({ ...node, clusterName })))
    .toSorted((one, other) => one.position - other.position)
    .slice(0, MAX_NODES)
    .map(({ id, address, name, clusterName }) => ({ id, address, name: name ?? address, clusterName }));
