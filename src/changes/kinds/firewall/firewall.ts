import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { probeArbiter } from '../../engine/hosts/probe-hosts.ts';
import type { JobKind, JobTarget, PlanRequest } from '../../engine/job-kind.ts';
import { customerOption } from '../../engine/plan/instance-of-job.ts';
import { notPrepared } from '../../rules/gates/arbiter-gates.ts';
import { hostFindings } from '../../rules/gates/host-gates.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { forgetPackages, installPackages } from '../../steps/install-packages.ts';
import { DecideAdmitted } from '../../steps/port/decide-admitted.ts';
import { dropFirewall, putFirewall, recordFirewall } from '../../steps/port/firewall.ts';
import { MAX_NAMED, ranges } from '../../steps/port/ranges.ts';
import type { FirewallDecision, FirewallSituation } from '../../steps/port/rules/decide-firewall.ts';
import { error, hasError, info, warning, type Finding } from '../../../kernel/finding.ts';
import { standardRanges } from '../../../kernel/ip-range.ts';
import { Clock } from '../../../kernel/time.ts';
import { PortFirewalls } from '../../../votes/evaluate/port-firewalls.ts';
import { findTranslation } from '../../../votes/rules/firewall/port-firewall.ts';

const options = z.strictObject({
  ...customerOption,
  on: z.boolean().default(true).describe('Whether the port should have a firewall. false opens it to everyone.'),
  admit: ranges.describe(
    'Fixed addresses and CIDR ranges to admit in addition to the known addresses of the nodes, for example of a NAT gateway. They are kept for later jobs. A new list replaces the previous one, and [] clears it.',
  ),
  alsoAdmit: ranges.describe('Addresses and CIDR ranges to add to the list of `admit`, without removing any.'),
});
type Options = z.output<typeof options>;

@Injectable()
export class Firewall implements JobKind<Options> {
  readonly name = 'firewall';
  readonly description = 'Restricts the port of a qnetd to the nodes of its clusters, or opens it to everyone again.';
  readonly about = 'arbiter';
  readonly changes = true;
  readonly options = options;

  constructor(
    private readonly admitted: DecideAdmitted,
    private readonly firewalls: PortFirewalls,
    private readonly clock: Clock,
  ) {}

  async plan(request: PlanRequest<Options>): Promise<Plan> {
    const { target, options: asked, openHost } = request;
    const { arbiter, instance } = target;
    if (instance.state !== 'prepared') return refusal([notPrepared(arbiter.name)]);
    const { id: instanceId, port } = instance;
    if (!asked.on && !instance.firewalled)
      return { steps: [], findings: [info('no_firewall', arbiter.name, { port })], quorum: null };
    const { found } = await probeArbiter(arbiter, instance, openHost, this.clock);
    if ('unreachable' in found) return refusal([found.unreachable]);
    const named = standardRanges([...(asked.admit ?? instance.admit), ...(asked.alsoAdmit ?? [])]);
    if (asked.on && named.length > MAX_NAMED)
      return refusal([error('firewall_list_full', arbiter.name, { most: MAX_NAMED, port })]);
    const decision = await this.admitted.run(target, { connected: found.facts.clusters, further: named });
    // Unexpected clients are a reason not to shut others out, but no reason against opening the port.
    const findings = [...hostFindings(found.facts, arbiter.name), ...(asked.on ? decision.findings : [])];
    if (hasError(findings)) return refusal(findings);
    if (!asked.on) {
      const steps = inStages(
        [dropFirewall(arbiter.name, arbiter.id, { port, admitted: decision.admitted })],
        [recordFirewall(arbiter.name, { instanceId, firewalled: false })],
      );
      return { steps, findings, quorum: null };
    }
    const steps = stepsToPut(request, { ...decision, named }, found.facts.packages.has('nftables'));
    const warnings = await this.translationWarnings(target, named, found.facts.clusters);
    return { steps, findings: [...warnings, ...findings], quorum: null };
  }

  private async translationWarnings(
    { arbiter, instance, served }: JobTarget,
    admit: readonly string[],
    connected: FirewallSituation['connected'],
  ): Promise<Finding[]> {
    const firewall = await this.firewalls.of({ ...instance, admit });
    const translation = findTranslation(firewall, await this.firewalls.nodesOf(served, connected));
    return translation ? [warning('firewall_behind_nat', arbiter.name, translation)] : [];
  }
}

const stepsToPut = (
  { jobId, target: { arbiter, instance } }: PlanRequest<Options>,
  { admitted, keepsOthers, named }: FirewallDecision & { readonly named: readonly string[] },
  hasNft: boolean,
): PlannedStep[] => {
  const { id, name } = arbiter;
  const packages = { packages: ['nftables'], record: `/var/lib/umpire/packages-${jobId}` };
  const { id: instanceId, port, firewalled, admit: namedBefore } = instance;
  return inStages(
    hasNft ? [] : [installPackages(name, id, packages)],
    [putFirewall(name, id, { port, admitted, keepsOthers, wasFirewalled: firewalled, named, namedBefore })],
    firewalled ? [] : [recordFirewall(name, { instanceId, firewalled: true })],
    hasNft ? [] : [forgetPackages(name, id, packages)],
  );
};
