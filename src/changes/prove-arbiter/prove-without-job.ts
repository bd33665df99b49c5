import { Inject, Injectable } from '@nestjs/common';
import { unwrap } from '../../certificates/authorities.ts';
import { IssueCertificate } from '../../certificates/issue-certificate.ts';
import type { SerialNumber } from '../../certificates/rules/serial.ts';
import { randomSerialNumber } from '../../certificates/x509/random-serial.ts';
import { splitStandIns } from '../../corosync/probe/split-stand-ins.ts';
import { placeOf } from '../../corosync/qnetd/instance-place.ts';
import { standInName } from '../../corosync/qnetd/voting.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import type { Arbiter, QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { voteAddressOf } from '../../inventory/arbiters/rules/vote-address.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { hostFailure, type HostSession } from '../../inventory/hosts/host-session.ts';
import { Routes } from '../../inventory/hosts/routes.ts';
import type { Finding } from '../../kernel/finding.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Database } from '../../platform/database/database.ts';
import { leaveHost } from '../fence-hosts.ts';
import { HostWork, type SessionOf } from '../host-work.ts';
import { hostsOf, type JobTarget } from '../job-kind.ts';
import { StepFailure } from '../step.ts';
import { FirewallRules } from '../steps/firewall-rules.ts';
import { chooseTarget, probedPort } from '../steps/probed-port.ts';
import type { Proof } from './proof.entity.ts';
import { ProofsStore } from './proofs.store.ts';
import { pathToProve } from './prove-arbiter.ts';
import { tryVotePath } from './prove-vote-path.ts';

/** `postponed`: a job works on the qnetd, or the service was frozen. */
export type QuickResult = 'passed' | 'needs-job' | 'postponed';

/** Does what a `prove-arbiter` job does, under the same lease, but stores only one row. */
@Injectable()
export class ProveWithoutJob {
  constructor(
    private readonly database: Database,
    private readonly proofs: ProofsStore,
    private readonly clusters: ClustersStore,
    private readonly work: HostWork,
    private readonly firewall: FirewallRules,
    private readonly certificates: IssueCertificate,
    private readonly routes: Routes,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async run(arbiter: Arbiter, instance: QnetdInstance): Promise<QuickResult> {
    const served = await this.clusters.ofInstance(this.database.read, EVERYTHING, instance.id);
    const target: JobTarget = { arbiter, instance, cluster: null, served };
    const result = await this.work.together('instance', instance.id, hostsOf(target), async (sessionOf, ended) => {
      const isPrepared = await this.prepare(target, sessionOf(arbiter));
      return isPrepared && (await this.prove(target, sessionOf, ended)) ? 'passed' : 'needs-job';
    });
    return result ?? 'postponed';
  }

  private async prepare({ arbiter, instance }: JobTarget, host: HostSession): Promise<boolean> {
    const qnetd = placeOf(instance);
    try {
      await host.change(SCRIPTS.renewSettings, { args: [qnetd.key, voteAddressOf(arbiter)] });
      const input = { port: instance.port, admitted: [] };
      if (instance.firewalled) await this.firewall.add({ host: () => host, hostId: arbiter.id, qnetd, input });
      await leaveHost(host);
      return true;
    } catch (thrown) {
      // The job meets the same failure, and records it.
      hostFailure(thrown);
      return false;
    }
  }

  /** @returns whether it passed without a warning */
  private async prove(target: JobTarget, sessionOf: SessionOf, ended: AbortSignal): Promise<boolean> {
    const serial = randomSerialNumber();
    const proof: Proof = {
      arbiterId: target.arbiter.id,
      at: this.clock.now(),
      id: randomUUIDv7(),
      instanceId: target.instance.id,
      kind: 'prove-arbiter',
      outcome: 'unfinished',
      cause: null,
      serial,
    };
    // The serial is recorded before signing (invariant 16).
    await this.database.write((tx) => this.proofs.insert(tx, proof));
    const finding = await this.split(target, standInName(proof.id), serial)
      .then(() => tryPath(target, sessionOf))
      .catch((thrown: unknown) => (thrown instanceof StepFailure ? thrown.finding : hostFailure(thrown)));
    ended.throwIfAborted();
    const outcome = finding?.severity === 'error' ? 'failed' : 'passed';
    await this.database.write((tx) => this.proofs.finish(tx, proof, { outcome, cause: finding?.code ?? null }));
    return finding === null;
  }

  private async split({ arbiter, instance }: JobTarget, name: string, serial: SerialNumber): Promise<void> {
    const credentials = await this.certificates.signBriefly(instance.id, name, serial);
    const target = await chooseTarget(probedPort(arbiter, instance), this.routes);
    unwrap(await splitStandIns(target, { name, ...credentials }));
  }
}

/** @returns a warning, or null */
const tryPath = async (target: JobTarget, sessionOf: SessionOf): Promise<Finding | null> => {
  const input = pathToProve(target);
  if (!input) return null;
  const sessions = new Map(hostsOf(target).map((host) => [host.id, sessionOf(host)]));
  const hostOf = (id: string): HostSession => sessions.get(id) as HostSession;
  return (await tryVotePath({ subject: target.arbiter.name, hostOf, input })).passedOn ?? null;
};
