import { Injectable } from '@nestjs/common';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { STOCK_INSTANCE } from '../../../corosync/qnetd/instance-place.ts';
import { QNETD_PORT } from '../../../corosync/qnetd/nss.ts';
import type { PortTest } from '../../../corosync/qnetd/port-test.ts';
import { standInName } from '../../../corosync/qnetd/voting.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { error } from '../../../kernel/finding.ts';
import { Database } from '../../../platform/database/database.ts';
import { testPort } from '../../../votes/firewall/test-port.ts';
import { planned, StepFailure, type Step, type StepWork } from '../../engine/step.ts';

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

export const tryInstance = (subject: string, hostId: string, input: Parked) =>
  planned('try-instance', subject, hostId, input);

/** Runs the standby's qnetd for a test. Only the job's stand-in cluster can connect to it (invariant 32). */
@Injectable()
export class TryInstance implements Step<Parked> {
  readonly name = 'try-instance';
  readonly undo = park;

  async do({ job, host, qnetd }: StepWork<Parked>): Promise<void> {
    const port = qnetd.key === STOCK_INSTANCE.key ? String(QNETD_PORT) : qnetd.key;
    await host().change(SCRIPTS.tryInstance, { args: [qnetd.key, port, standInName(job.id)] });
  }
}

interface Reached {
  readonly address: string;
  readonly port: number;
  /** Whether the port has Umpire's firewall; missing in old jobs. */
  readonly firewalled?: boolean;
  readonly nodes: readonly { readonly id: string; readonly address: string }[];
}

export const reachStandby = (subject: string, input: Reached) => planned('reach-standby', subject, null, input);

const hasFailed = (test: PortTest | null | undefined): boolean =>
  !['connected', 'unclear'].includes(test?.result ?? 'unclear');

/** Has real nodes connect to the port. One that is away says nothing about the standby. */
@Injectable()
export class ReachStandby implements Step<Reached> {
  readonly name = 'reach-standby';
  readonly undo = null;

  async do({ subject, hostOf, input, signal }: StepWork<Reached>): Promise<void> {
    const { address, port, nodes, firewalled } = input;
    const tests = await Promise.all(nodes.map(({ id }) => testPort(hostOf(id), { address, port })));
    signal.throwIfAborted();
    const cutOff = nodes.filter((_, index) => hasFailed(tests[index])).map((node) => node.address);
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
