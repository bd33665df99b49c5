import { Injectable } from '@nestjs/common';
import { CertificatesStore } from '../../certificates/certificates.store.ts';
import { IssueCertificate } from '../../certificates/issue-certificate.ts';
import { couldNotConnect } from '../../corosync/qnetd/trial.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { error } from '../../kernel/finding.ts';
import { Database } from '../../platform/database/database.ts';
import { planned, StepFailure, type Step, type StepWork } from '../step.ts';
import { tryIfReached } from '../steps/try-certificate.ts';

interface Parked {
  /** The keys of all instances of the arbiter. */
  readonly instances: readonly string[];
}

export const parkInstance = (subject: string, hostId: string, input: Parked) =>
  planned('park-instance', subject, hostId, input);

const park = async ({ host, qnetd, input }: StepWork<Parked>): Promise<void> => {
  await host().change(SCRIPTS.parkInstance, { args: [qnetd.key, ...input.instances] });
};

/** Makes sure that the standby's qnetd is stopped, and stays so after a boot. */
@Injectable()
export class ParkInstance implements Step<Parked> {
  readonly name = 'park-instance';
  /** It must not run there, whatever became of the job. */
  readonly undo = null;
  readonly do = park;
}

interface Tried extends Parked {
  readonly arbiterAddress: string;
}

export const tryInstance = (subject: string, hostId: string, input: Tried) =>
  planned('try-instance', subject, hostId, input);

/** Runs the standby's qnetd for a test. No cluster on record depends on it, so it votes for no real one. */
@Injectable()
export class TryInstance implements Step<Tried> {
  readonly name = 'try-instance';
  readonly undo = park;

  async do({ host, qnetd, input }: StepWork<Tried>): Promise<void> {
    await host().change(SCRIPTS.tryInstance, { args: [qnetd.key, input.arbiterAddress] });
  }
}

interface Reached {
  readonly address: string;
  readonly port: number;
  /** Whether the port has Umpire's firewall; missing in old jobs. */
  readonly firewalled?: boolean;
  readonly nodes: readonly { readonly id: string; readonly address: string; readonly clusterName: string }[];
}

export const reachStandby = (subject: string, input: Reached) => planned('reach-standby', subject, null, input);

/** Makes a test handshake from real nodes. One that is away, or whose certificate is refused, says nothing about the standby. */
@Injectable()
export class ReachStandby implements Step<Reached> {
  readonly name = 'reach-standby';
  readonly undo = null;

  async do({ subject, hostOf, input: { address, port, nodes, firewalled } }: StepWork<Reached>): Promise<void> {
    const trials = await Promise.all(
      nodes.map(({ id, clusterName }) =>
        tryIfReached({ host: () => hostOf(id), input: { address, port, clusterName } }),
      ),
    );
    const cutOff = nodes
      .filter((_, index) => trials[index] && couldNotConnect(trials[index]))
      .map((node) => node.address);
    if (cutOff.length === 0) return;
    throw new StepFailure(
      error('standby_port_closed', subject, { address, port, nodes: cutOff, firewalled: Boolean(firewalled) }),
    );
  }
}

interface Recorded {
  readonly standbyId: string;
}

export const recordStandby = (subject: string, input: Recorded) => planned('record-standby', subject, null, input);

/** Records that the certificates of earlier copies are gone. */
@Injectable()
export class RecordStandby implements Step<Recorded> {
  readonly name = 'record-standby';
  /** It follows a step that cannot be undone. */
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly store: CertificatesStore,
    private readonly certificates: IssueCertificate,
  ) {}

  do({ job, input }: StepWork<Recorded>): Promise<void> {
    return this.database.write(async (tx) => {
      const caIds = (await this.store.generationsOf(tx, job.instanceId ?? '')).map(({ id }) => id);
      for (const certificate of await this.store.notInstalledOn(tx, input.standbyId, caIds))
        if (certificate.jobId !== job.id) await this.certificates.drop(tx, certificate);
    });
  }
}
