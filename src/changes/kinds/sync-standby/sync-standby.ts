import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { probeArbiter } from '../../engine/hosts/probe-hosts.ts';
import type { JobKind, PlanRequest } from '../../engine/job-kind.ts';
import { customerOption } from '../../engine/plan/instance-of-job.ts';
import { arbiterHostFindings, notPrepared } from '../../rules/gates/arbiter-gates.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { deleteOldDatabases } from '../../steps/certificates/delete-old-databases.ts';
import { needsOf, needsOfOthers, standbyInUse } from '../../steps/former-hosts/rules/needs.ts';
import { InstanceContents } from '../../steps/qnetd/instance-contents.ts';
import { nodesToTry, probedPort, proveVote } from '../../steps/qnetd/prove-qnetd.ts';
import type { ArbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
import { placeOf, STOCK_INSTANCE } from '../../../corosync/qnetd/instance-place.ts';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../../../inventory/arbiters/dependencies.store.ts';
import { voteAddressOf, votePortOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import { error, hasError, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { hostStep, jobStep, StepFailure, type HostStepWork, type StepWork } from '../../engine/step.ts';
import { QNETD_PORT } from '../../../corosync/qnetd/nss.ts';
import type { PortTest } from '../../../corosync/qnetd/port-test.ts';
import { standInName } from '../../../corosync/qnetd/voting.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { testPort } from '../../../votes/read/test-port.ts';
import { runScript } from '../../steps/run-script.ts';

const options = z.strictObject(customerOption);
type Request = PlanRequest<z.output<typeof options>>;

@Injectable()
export class SyncStandby implements JobKind<z.output<typeof options>> {
  readonly name = 'sync-standby';
  readonly description =
    'Brings the standby’s copy of a qnetd up to date, and tests it. It locks nothing, so a standby that fails never holds up the arbiter or its clusters.';
  readonly about = 'arbiter';
  readonly changes = false;
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
    private readonly contents: InstanceContents,
    private readonly clock: Clock,
  ) {}

  async plan(request: Request): Promise<Plan> {
    const { arbiter, instance } = request.target;
    const standby = await this.arbiters.standbyOf(this.database.read, arbiter.id);
    if (!standby) return refusal([noStandby(arbiter.name)]);
    if (instance.state !== 'prepared') return refusal([notPrepared(arbiter.name)]);
    const all = await this.arbiters.instancesOf(this.database.read, EVERYTHING, arbiter.id);
    const needs = await this.dependencies.needsAt(this.database.read, standby);
    const inUse = standbyInUse(standby.name, [...needsOf(needs, instance.id), ...needsOfOthers(needs, all)]);
    if (inUse.length > 0) return refusal(inUse);
    const { found } = await probeArbiter(standby, instance, () => request.openOther(standby), this.clock);
    if ('unreachable' in found) return refusal([found.unreachable]);
    const findings = [...arbiterHostFindings(found.facts, standby.name), ...hasClients(found.facts, standby.name)];
    if (hasError(findings)) return refusal(findings);
    return { ...(await this.planOn(standby, request, found.facts, all)), findings };
  }

  private async planOn(
    standby: Arbiter,
    request: Request,
    facts: ArbiterFacts,
    all: readonly QnetdInstance[],
  ): Promise<Omit<Plan, 'findings'>> {
    const { target } = request;
    const { id, name, address, sshPort, via, credentialId, hostKeyId } = standby;
    const { packages, contents, tidying, digest, keptCertificateId } = await this.contents.plan(
      request,
      standby,
      facts,
    );
    const parked = { instances: all.map((instance) => placeOf(instance).key) };
    const there = { address: voteAddressOf(standby), port: votePortOf(target.instance) };
    const isNew = keptCertificateId === null;
    const steps = inStages(
      packages,
      [parkInstance(name, id, parked)],
      ...contents,
      [tryInstance(name, id, parked)],
      [proveVote(name, probedPort(standby, target.instance))],
      [reachStandby(name, { ...there, firewalled: target.instance.firewalled, nodes: nodesToTry(target) })],
      [parkInstance(name, id, parked)],
      tidying,
      isNew ? [deleteOldDatabases(name, id, { live: placeOf(target.instance).database })] : [],
      isNew ? [recordStandby(name, { standbyId: id })] : [],
    );
    const { hostKey } = await this.dependencies.machineOf(this.database.read, standby);
    const otherHost = { id, address, sshPort, via, credentialId, hostKeyId, confirmedKey: hostKey ?? '' };
    return { steps, quorum: null, toArbiterId: id, otherHost, copyOf: digest };
  }
}

export const noStandby = (arbiter: string): Finding => error('no_standby', arbiter);

/** These are not on record, for example because a corosync.conf was edited by hand. */
const hasClients = ({ status }: ArbiterFacts, standby: string): Finding[] => {
  if (status.kind !== 'known' || status.value.connectedClients === 0) return [];
  return [error('standby_in_use', standby, { reason: 'connected' })];
};

interface Parked {
  /** The keys of all instances of the arbiter. */
  readonly instances: readonly string[];
}

const park = runScript<Parked>(SCRIPTS.parkInstance, ({ qnetd, input }) => [qnetd.key, ...input.instances]);

/** Makes sure that the standby's qnetd is stopped, and stays so after a boot. */
const parkInstance = hostStep({
  name: 'park-instance',
  title: 'Keep qnetd stopped on the standby',
  do: park,
  /** It must not run there, whatever became of the job. */
  undo: null,
});

/** Runs the standby's qnetd for a test. Only the job's stand-in cluster can connect to it (invariant 32). */
const tryInstance = hostStep({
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
const reachStandby = jobStep({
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
const recordStandby = jobStep({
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
