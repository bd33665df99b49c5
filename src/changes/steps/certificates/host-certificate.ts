import { IssueCertificate, type IssuedPem } from '../../../certificates/issue-certificate.ts';
import { hostStep, requireOutput, type HostStepWork } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { ChangeOptions, HostSession } from '../../../inventory/hosts/host-session.ts';
import { SERVER_COMMON_NAME } from '../../../certificates/rules/subject.ts';
import type { InstancePlace } from '../../../corosync/qnetd/instance-place.ts';
import { CertutilUsage, DatabaseDirectory, Nickname, TrustFlags } from '../../../corosync/qnetd/nss.ts';
import { trustCa } from './trust-authority.ts';
import { runScript } from '../run-script.ts';

/** Where a host's NSS database is and what it has to contain. Nodes and arbiters use the same steps. */
export interface NssPlace {
  /** Where the new database is built, in the same directory as the live one. */
  readonly stage: string;
  readonly live: string;
  readonly nickname: string;
  readonly commonName: string;
  /** `certutil -V -u`: C for a client, V for a server. */
  readonly usage: 'C' | 'V';
  readonly caTrust: string;
  /** The group that may read the database. */
  readonly group: string;
  /** Whether the new database starts as a copy of the live one, without its own certificate and key. */
  readonly inherits?: boolean;
  /** Whether it replaces what an earlier device left on a node. Otherwise that is a reason to refuse. */
  readonly replaces?: boolean;
}

interface Requested {
  /** PKCS#10, DER in base64. */
  readonly request: string;
}

/** Where a job builds a node's NSS database, and where it is installed. */
export const nodePlace = (jobId: string, clusterName: string): NssPlace => ({
  stage: `${DatabaseDirectory.qdevice}.umpire-${jobId}`,
  live: DatabaseDirectory.qdevice,
  nickname: Nickname.clusterCert,
  commonName: clusterName,
  usage: CertutilUsage.client,
  caTrust: TrustFlags.caOnNode,
  group: 'root',
});

/** Tells `complete-database.sh` to use the group of the directory that contains the database. */
const GROUP_OF_DIRECTORY = '-';

/** Where a job builds a qnetd instance's NSS database, and where it is installed. */
export const instancePlace = (jobId: string, { database, group }: InstancePlace): NssPlace => ({
  stage: `${database}.umpire-${jobId}`,
  live: database,
  nickname: Nickname.qnetdCert,
  commonName: SERVER_COMMON_NAME,
  usage: CertutilUsage.server,
  caTrust: TrustFlags.caOnArbiter,
  group: group ?? GROUP_OF_DIRECTORY,
});

/** Creates the key and the request on the host itself, so no private key ever leaves it. */
export const requestKey = hostStep({
  name: 'request-key',
  title: 'Create a private key on the host',
  undoTitle: 'Delete it',
  needsNoWindow: true,

  async do({ host, input }: HostStepWork<NssPlace, Requested>): Promise<Requested> {
    const { stage, commonName, live, nickname } = input;
    const from = input.inherits ? [live, nickname] : [];
    const printed = await host().change(SCRIPTS.requestKey, { args: [stage, commonName, ...from] });
    return { request: printed.trim() };
  },

  undo: runScript<NssPlace>(SCRIPTS.removeCertificates, ({ input }) => [input.stage, input.live]),
});

interface IssueInput {
  readonly purpose: 'server' | 'client';
  /** Defaults to the job's. */
  readonly arbiterId?: string;
  readonly instanceId: string;
  readonly commonName: string;
}

interface Issued {
  readonly certificateId: string;
}

/** Issues a certificate for the host's key. Its serial number is recorded before anything is signed. */
export const issueCertificate = hostStep({
  name: 'issue-certificate',
  title: 'Sign a certificate',
  undoTitle: 'Discard it',
  needsNoWindow: true,
  uses: { certificates: IssueCertificate },

  async do(work: HostStepWork<IssueInput, Issued>, { certificates }): Promise<Issued> {
    const { job, hostId, subject, input } = work;
    const { request } = requireOutput(requestKey, work);
    const { id: jobId, customerId, clusterId, arbiterId } = job;
    const order = { jobId, customerId, clusterId, arbiterId, hostId, subject, ...input };
    return { certificateId: await certificates.issue(order, request) };
  },

  async undo({ job, hostId }: HostStepWork<IssueInput, Issued>, { certificates }): Promise<void> {
    await certificates.discard(job.id, hostId);
  },
});

/** While the CA is being replaced, each side has to trust both generations, because the other side may use either. */
const trustOthers = async (host: HostSession, { stage, caTrust }: NssPlace, { otherCas }: IssuedPem): Promise<void> => {
  for (const ca of otherCas) await trustCa(host, { database: stage, trust: caTrust, stage: null }, ca);
};

/** The arguments of the scripts that complete a database. */
const completion = (
  { stage, live, nickname, commonName, usage, caTrust, group }: NssPlace,
  { pem, sha256, caPem, caNickname }: IssuedPem,
): ChangeOptions => ({
  args: [stage, live, nickname, commonName, usage, caTrust, group, sha256, caNickname],
  payload: { PAYLOAD_CA: caPem, PAYLOAD_CERTIFICATE: pem },
});

/** Completes the new NSS database, has NSS verify it, and swaps it in. */
export const installCertificate = hostStep({
  name: 'install-certificate',
  title: 'Install the certificate',
  undoTitle: 'Remove it',
  uses: { certificates: IssueCertificate },

  async do(work: HostStepWork<NssPlace>, { certificates }): Promise<void> {
    const { host, input } = work;
    const { certificateId } = requireOutput(issueCertificate, work);
    const issued = await certificates.issued(certificateId);
    await host().change(
      input.replaces ? SCRIPTS.completeDatabase : SCRIPTS.installCertificates,
      completion(input, issued),
    );
    if (input.replaces) await host().change(SCRIPTS.swapDatabase, { args: [input.stage, input.live] });
    await trustOthers(host(), input, issued);
  },

  /** Restores the previous database. The undo of `request-key` does the same again and deletes the key. */
  undo: runScript<NssPlace>(SCRIPTS.removeCertificates, ({ input }) => [input.stage, input.live]),
});

/**
 * Completes the new database and has NSS verify it, but does not swap it in. A copy must also contain everything that the live one does.
 */
export const buildDatabase = hostStep({
  name: 'build-database',
  title: 'Put the certificate into a spare NSS database',
  undoTitle: 'Delete that database',
  needsNoWindow: true,
  uses: { certificates: IssueCertificate },

  async do(work: HostStepWork<NssPlace>, { certificates }): Promise<void> {
    const { host, input } = work;
    const { certificateId } = requireOutput(issueCertificate, work);
    const issued = await certificates.issued(certificateId);
    await host().change(input.inherits ? SCRIPTS.buildDatabase : SCRIPTS.completeDatabase, completion(input, issued));
    await trustOthers(host(), input, issued);
  },

  /** Nothing uses the new database. The undo of `request-key` deletes it. */
  undo: null,
});
