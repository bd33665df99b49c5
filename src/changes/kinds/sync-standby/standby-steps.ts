import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { hostStep, jobStep, StepFailure, type HostStepWork, type StepWork } from '../../engine/step.ts';
import { STOCK_INSTANCE } from '../../../corosync/qnetd/instance-place.ts';
import { QNETD_PORT } from '../../../corosync/qnetd/nss.ts';
import type { PortTest } from '../../../corosync/qnetd/port-test.ts';
import { standInName } from '../../../corosync/qnetd/voting.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { error } from '../../../kernel/finding.ts';
import { Database } from '../../../platform/database/database.ts';
import { testPort } from '../../../votes/read/test-port.ts';

interface Parked {
  /** The keys of all instances of the arbiter. */
  readonly instances: readonly string[];
}

const park = async ({ host, qnetd, input }: HostStepWork<Parked>): Promise<void> => {
  await host().change(SCRIPTS.parkInstance, { args: [qnetd.key, ...input.instances] });
};

/** Makes sure that the standby's qnetd is stopped, and stays so after a boot. */
export const parkInstance = hostStep({
  name: 'park-instance',
  title: 'Keep qnetd stopped on the standby',
  do: park,
  /** It must not run there, whatever became of the job. */
  undo: null,
});

/** Runs the standby's qnetd for a test. Only the job's stand-in cluster can connect to it (invariant 32). */
export const tryInstance = hostStep({
  name: 'try-instance',
  title: 'Test qnetd on the standby',
  undoTitle: 'Stop it',

  async do({ job, host, qnetd }: HostStepWork<Parked>): Promise<void> {
    const port = qnetd.key === STOCK_INSTANCE.key ? String(QNETD_PORT) : qnetd.key;
    await host().change(SCRIPTS.tryInstance, { args: [qnetd.key, port, standInName(job.id)] });
  },

  undo: park,
});

interface Reached {
  readonly address: string;
  readonly port: number;
  /** Whether the port has Umpire's firewall. */
  readonly firewalled: boolean;
  readonly nodes: readonly { readonly id: string; readonly address: string }[];
}

const hasFailed = (test: PortTest | null | undefined): boolean =>
  !['connected', 'unclear'].includes(test?.result ?? 'unclear');

/** Has real nodes connect to the port. One that is away says nothing about the standby. */
export const reachStandby = jobStep({
  name: 'reach-standby',
  title: 'Check that the node can reach the standby',
  needsNoWindow: true,

  async do({ subject, hostOf, input, signal }: StepWork<Reached>): Promise<void> {
    const { address, port, nodes, firewalled } = input;
    const tests = await Promise.all(nodes.map(({ id }) => testPort(hostOf(id), { address, port })));
    signal.throwIfAborted();
    const cutOff = nodes.filter((_, index) => hasFailed(tests[index])).map((node) => node.address);
    if (cutOff.length === 0) return;
    throw new StepFailure(error('standby_port_closed', subject, { address, port, nodes: cutOff, firewalled }));
  },

  undo: null,
});

interface Recorded {
  readonly standbyId: string;
}

/** Records that the certificates of earlier copies are gone. */
export const recordStandby = jobStep({
  name: 'record-standby',
  title: 'Record that the standby is ready',
  needsNoWindow: true,
  uses: { database: Database, store: CertificatesStore, certificates: IssueCertificate },

  do({ job, instanceId, input }: StepWork<Recorded>, { database, store, certificates }): Promise<void> {
    return database.write(async (tx) => {
      const caIds = (await store.generationsOf(tx, instanceId)).map(({ id }) => id);
      for (const certificate of await store.notInstalledOn(tx, input.standbyId, caIds))
        if (certificate.jobId !== job.id) await certificates.drop(tx, certificate);
    });
  },

  /** It follows a step that cannot be undone. */
  undo: null,
});
