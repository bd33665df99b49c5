import { Injectable } from '@nestjs/common';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import type { Action } from '../kernel/action.ts';
import { qnetdJob } from '../kernel/findings/actions.ts';
import { arbiterChecks, COPY_CHECK, TEST_CHECKS, type ArbiterSeen } from './rules/arbiter-checks.ts';
import { arbiterProbe, nodeInComment, type ArbiterProbe, type NamedKey } from './rules/arbiter-probe.ts';
import { runChecks, type CheckedNow, type Probed } from './rules/check.ts';
import type { Found } from '../changes/rules/gates/situation.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import { Clock } from '../kernel/time.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { gatherFacts } from '../changes/engine/hosts/gather-facts.ts';
import { fingerprintOfKey } from '../platform/crypto/ssh-keys.ts';
import { Database } from '../platform/database/database.ts';
import { ConformanceStore } from './conformance.store.ts';
import { ArbiterTestsStore } from '../failover/arbiter-tests.store.ts';
import { OwnStandby } from '../failover/own-standby.ts';
import { CheckInstance } from './check-instance.ts';

/** Checks an arbiter's host and each of its qnetd instances. Changes nothing. */
@Injectable()
export class CheckArbiter {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly results: ConformanceStore,
    private readonly tests: ArbiterTestsStore,
    private readonly standby: OwnStandby,
    private readonly instances: CheckInstance,
    private readonly clock: Clock,
  ) {}

  /** @returns no checks for an arbiter without a prepared instance */
  async run(arbiter: Arbiter, session: HostSession): Promise<readonly CheckedNow[]> {
    const instances = await this.arbiters.preparedOf(this.database.read, arbiter.id);
    const [first] = instances;
    if (!first) return [];
    const units = instances.map((instance) => placeOf(instance).unit);
    const host = await gatherFacts(session, SCRIPTS.lookConformanceArbiter, this.clock, arbiterProbe, units);
    const hasRules = instances.some(({ firewalled, redirect }) => firewalled || redirect !== null);
    const hostSeen = await this.hostSeen(arbiter, host, qnetdJob('prove-arbiter', arbiter.id, first.customerId));
    const checked = [...runChecks(arbiterChecks(hasRules), arbiter.name, hostSeen)];
    const tests = await this.tests.of(this.database.read, instances);
    for (const instance of instances) {
      const subject = `${arbiter.name}:${instance.port}`;
      checked.push(...(await this.instances.run(arbiter, instance, host, session)));
      for (const test of tests.filter(({ instanceId }) => instanceId === instance.id)) {
        const repeat = qnetdJob(test.kind, arbiter.id, instance.customerId);
        checked.push(...runChecks([TEST_CHECKS[test.kind]], subject, { seen: { ...test, repeat } }));
      }
    }
    return [...checked, ...(await this.checkCopy(arbiter))];
  }

  private async checkCopy({ id, name }: Arbiter): Promise<readonly CheckedNow[]> {
    const pair = await this.standby.pair();
    if (pair?.arbiter.id !== id) return [];
    const { testedAt, finding } = pair.copy;
    return testedAt === null ? [] : runChecks([COPY_CHECK], name, { seen: { testedAt, finding } });
  }

  private async hostSeen({ name }: Arbiter, host: Found<ArbiterProbe>, update: Action): Promise<Probed<ArbiterSeen>> {
    if (!('facts' in host)) return host;
    const probe = host.facts;
    const keys: NamedKey[] = (probe.keys?.keys ?? []).map((key) => ({
      ...key,
      fingerprint: fingerprintOfKey(key.blob),
    }));
    const fingerprints = [...new Set(keys.map(({ fingerprint }) => fingerprint))];
    const named = [...new Set(keys.flatMap(({ comment }) => nodeInComment(comment) ?? []))];
    const [customerKeys, nodeNames] = await Promise.all([
      this.results.customersKeys(this.database.read, fingerprints),
      this.results.nodesNamed(this.database.read, named),
    ]);
    return { seen: { name, probe, keys, customerKeys: new Set(customerKeys), nodeNames: new Set(nodeNames), update } };
  }
}
