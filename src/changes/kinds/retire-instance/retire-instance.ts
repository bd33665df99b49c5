import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { probeArbiter } from '../../engine/hosts/probe-hosts.ts';
import { arbiterGone, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { deleteInstance, recordRetirement, stopInstance } from './instance-retirement.ts';
import { connectedFindings, stillUsed } from './rules/obstacles.ts';
import { arbiterLeftBehind, notGone } from '../../rules/gates/gone-arbiter.ts';
import { hostFindings } from '../../rules/gates/host-gates.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { needsOf, stillNeeded } from '../../steps/former-hosts/rules/needs.ts';
import { noteUnit } from '../../steps/start-at-boot.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../../../inventory/arbiters/dependencies.store.ts';
import { voteAddressOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import { hasError } from '../../../kernel/finding.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';

const options = z.strictObject({
  customerId: z.uuid().toLowerCase().describe('The customer whose qnetd on this arbiter is retired.'),
  arbiterGone,
});
type Options = z.output<typeof options>;

@Injectable()
export class RetireInstance implements JobKind<Options> {
  readonly name = 'retire-instance';
  readonly description = 'Removes a customer’s own qnetd from an arbiter, once no cluster is registered for it.';
  readonly about = 'arbiter';
  readonly changes = true;
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
    private readonly clock: Clock,
  ) {}

  async plan({ target, options: asked, openHost }: PlanRequest<Options>): Promise<Plan> {
    const { arbiter, instance, served } = target;
    const inUse = stillUsed(
      arbiter.name,
      served.map(({ name }) => name),
    );
    if (inUse) return refusal([inUse]);
    const needs = needsOf(await this.dependencies.needs(this.database.read), instance.id);
    if (needs.length > 0 && !asked.arbiterGone)
      return refusal(stillNeeded('instance_in_use', arbiter.name, 'instance', needs));
    const found = await probeArbiter(arbiter, instance, openHost, this.clock);
    const { id, name } = arbiter;
    const recorded = [recordRetirement(name, { instanceId: instance.id })];
    if (asked.arbiterGone) {
      const lives = notGone(found);
      if (lives) return refusal([lives]);
      return { steps: inStages(recorded), findings: [arbiterLeftBehind(found)], quorum: null };
    }
    if ('unreachable' in found.found) return refusal([found.found.unreachable]);
    const findings = [...hostFindings(found.found.facts, name), ...connectedFindings(name, found.found.facts)];
    if (hasError(findings)) return refusal(findings);
    const shared = await this.arbiters.instanceFor(this.database.read, id, null);
    const { unit } = found.place;
    const state = found.found.facts.units.get(unit);
    const wasStopped = state?.active !== 'active';
    const steps = inStages(
      wasStopped || state.enabled !== 'enabled' ? [noteUnit(name, id, { unit })] : [],
      [stopInstance(name, id, { quietStock: shared === null, address: voteAddressOf(arbiter), wasStopped })],
      recorded,
      // There is no way back from here.
      [deleteInstance(name, id)],
    );
    return { steps, findings, quorum: null };
  }
}
