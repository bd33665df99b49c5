import { Injectable } from '@nestjs/common';
import { IssueCertificate, type IssuedPem } from '../../../certificates/issue-certificate.ts';
import type { ChangeOptions, HostSession } from '../../../inventory/hosts/host-session.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';
import { trustCa } from './trust-authority.ts';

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

export const requestKey = (subject: string, hostId: string, place: NssPlace) =>
  planned('request-key', subject, hostId, place);

/** Creates the key and the request on the host itself, so no private key ever leaves it. */
@Injectable()
export class RequestKey implements Step<NssPlace, Requested> {
  readonly name = 'request-key';

  async do({ host, input }: StepWork<NssPlace, Requested>): Promise<Requested> {
    const { stage, commonName, live, nickname } = input;
    const from = input.inherits ? [live, nickname] : [];
    const printed = await host().change(SCRIPTS.requestKey, { args: [stage, commonName, ...from] });
    return { request: printed.trim() };
  }

  async undo({ host, input }: StepWork<NssPlace, Requested>): Promise<void> {
    await host().change(SCRIPTS.removeCertificates, { args: [input.stage, input.live] });
  }
}

interface IssueInput {
  readonly purpose: 'server' | 'client';
  /** Defaults to the job's. */
  readonly arbiterId?: string;
  readonly instanceId: string;
  readonly commonName: string;
}

export interface Issued {
  readonly certificateId: string;
}

export const issueCertificate = (subject: string, hostId: string, input: IssueInput) =>
  planned('issue-certificate', subject, hostId, input);

/** Issues a certificate for the host's key. Its serial number is recorded before anything is signed. */
@Injectable()
export class IssueHostCertificate implements Step<IssueInput, Issued> {
  readonly name = 'issue-certificate';

  constructor(private readonly certificates: IssueCertificate) {}

  async do({ job, hostId, subject, input, outputOf }: StepWork<IssueInput, Issued>): Promise<Issued> {
    const { request } = outputOf('request-key', hostId) as Requested;
    const { id: jobId, customerId, clusterId, arbiterId } = job;
    const order = { jobId, customerId, clusterId, arbiterId, hostId, subject, ...input };
    return { certificateId: await this.certificates.issue(order, request) };
  }

  async undo({ job, hostId }: StepWork<IssueInput, Issued>): Promise<void> {
    await this.certificates.discard(job.id, hostId);
  }
}

/** While the CA is being replaced, each side has to trust both generations, because the other side may use either. */
const trustOthers = async (host: HostSession, { stage, caTrust }: NssPlace, { otherCas }: IssuedPem): Promise<void> => {
  for (const ca of otherCas) await trustCa(host, { database: stage, trust: caTrust, stage: null }, ca);
};

export const installCertificate = (subject: string, hostId: string, place: NssPlace) =>
  planned('install-certificate', subject, hostId, place);

/** The arguments of the scripts that complete a database. */
const completion = (
  { stage, live, nickname, commonName, usage, caTrust, group }: NssPlace,
  { pem, sha256, caPem, caNickname }: IssuedPem,
): ChangeOptions => ({
  args: [stage, live, nickname, commonName, usage, caTrust, group, sha256, caNickname],
  payload: { PAYLOAD_CA: caPem, PAYLOAD_CERTIFICATE: pem },
});

/** Completes the new NSS database, has NSS verify it, and swaps it in. */
@Injectable()
export class InstallCertificate implements Step<NssPlace> {
  readonly name = 'install-certificate';

  constructor(private readonly certificates: IssueCertificate) {}

  async do({ host, hostId, input, outputOf }: StepWork<NssPlace>): Promise<void> {
    const { certificateId } = outputOf('issue-certificate', hostId) as Issued;
    const issued = await this.certificates.issued(certificateId);
    await host().change(
      input.replaces ? SCRIPTS.completeDatabase : SCRIPTS.installCertificates,
      completion(input, issued),
    );
    if (input.replaces) await host().change(SCRIPTS.swapDatabase, { args: [input.stage, input.live] });
    await trustOthers(host(), input, issued);
  }

  /** Restores the previous database. The undo of `request-key` does the same again and deletes the key. */
  async undo({ host, input }: StepWork<NssPlace>): Promise<void> {
    await host().change(SCRIPTS.removeCertificates, { args: [input.stage, input.live] });
  }
}

export const buildDatabase = (subject: string, hostId: string, place: NssPlace) =>
  planned('build-database', subject, hostId, place);

/**
 * Completes the new database and has NSS verify it, but does not swap it in. A copy must also contain everything that the live one does.
 */
@Injectable()
export class BuildDatabase implements Step<NssPlace> {
  readonly name = 'build-database';
  /** Nothing uses the new database. The undo of `request-key` deletes it. */
  readonly undo = null;

  constructor(private readonly certificates: IssueCertificate) {}

  async do({ host, hostId, input, outputOf }: StepWork<NssPlace>): Promise<void> {
    const { certificateId } = outputOf('issue-certificate', hostId) as Issued;
    const issued = await this.certificates.issued(certificateId);
    await host().change(input.inherits ? SCRIPTS.buildDatabase : SCRIPTS.completeDatabase, completion(input, issued));
    await trustOthers(host(), input, issued);
  }
}
