import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { probeArbiter, probeNodes } from '../../engine/hosts/probe-hosts.ts';
import type { JobKind, PlanRequest } from '../../engine/job-kind.ts';
import { notPrepared } from '../../rules/gates/arbiter-gates.ts';
import { hostFindings } from '../../rules/gates/host-gates.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { forgetPackages, installPackages } from '../../steps/install-packages.ts';
import { ranges } from '../../steps/port/ranges.ts';
import { setRedirect, type RedirectChange } from '../../steps/port/set-redirect.ts';
import type { ArbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { voteAddressOf, votePortOf, type Redirect } from '../../../inventory/arbiters/rules/vote-address.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import { error, hasError, info, warning, type Finding } from '../../../kernel/finding.ts';
import { standardRanges } from '../../../kernel/ip-range.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock, SECOND_MS } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { StepFailure, type StepWork } from '../../engine/step.ts';
import { mayDial, missedNodes, takenSources } from './rules/decide.ts';
import { recordStep, type Records } from '../../steps/record-step.ts';

const HTTPS_PORT = 443;
const HIGHEST_PORT = 1023;
const PORT_RANGE = `Choose a port from 1 to ${HIGHEST_PORT}, such as ${HTTPS_PORT}. The higher ones are left to the qnetds themselves.`;
const LOOK_MS = 20 * SECOND_MS;

const options = z.strictObject({
  customerId: z.uuid().toLowerCase().describe('The customer whose nodes are to dial another port.'),
  on: z.boolean().default(true).describe('false goes back to the own port of the qnetd.'),
  port: z
    .int(PORT_RANGE)
    .min(1)
    .max(HIGHEST_PORT)
    .optional()
    .describe('The port to dial: 443, or that of the present redirect.'),
  sources: ranges.describe(
    "The fixed addresses and CIDR ranges from which the customer's nodes reach the arbiter. They replace the previous ones. Required the first time.",
  ),
});
type Options = z.output<typeof options>;
type Request = PlanRequest<Options>;

@Injectable()
export class RedirectKind implements JobKind<Options> {
  readonly name = 'redirect';
  readonly description =
    'Lets a customer’s nodes reach their qnetd at another port. It changes no node: each cluster gets the port when it is reconciled.';
  readonly about = 'arbiter';
  readonly changes = true;
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clock: Clock,
  ) {}

  async plan(request: Request): Promise<Plan> {
    const { arbiter, instance } = request.target;
    if (instance.state !== 'prepared') return refusal([notPrepared(arbiter.name)]);
    const { found } = await probeArbiter(arbiter, instance, request.openHost, this.clock);
    if ('unreachable' in found) return refusal([found.unreachable]);
    const findings = hostFindings(found.facts, arbiter.name);
    if (hasError(findings)) return refusal(findings);
    const plan = await (request.options.on ? this.planOn(request, found.facts) : this.planOff(request));
    return { ...plan, findings: [...plan.findings, ...findings] };
  }

  private async planOn(request: Request, facts: ArbiterFacts): Promise<Plan> {
    const { arbiter, instance, served } = request.target;
    const { id, name } = arbiter;
    const before = instance.redirect;
    const { port = before?.port ?? HTTPS_PORT, sources = before?.sources ?? [] } = request.options;
    const after = { port, sources: standardRanges(sources), isEnding: false };
    if (after.sources.length === 0) return refusal([error('redirect_needs_sources', name)]);
    const obstacles = await this.obstacles(request, after, facts);
    if (obstacles.length > 0) return refusal(obstacles);
    const packages = { packages: ['nftables'], record: `/var/lib/umpire/packages-${request.jobId}` };
    const hasNft = facts.packages.has('nftables');
    const steps = inStages(
      hasNft ? [] : [installPackages(name, id, packages)],
      [recordRedirect(name, { before, after })],
      [setRedirect(arbiter, instance, after)],
      hasNft ? [] : [forgetPackages(name, id, packages)],
    );
    const oldPort = votePortOf(instance);
    const clusters = oldPort === port ? [] : served.filter(({ state }) => state === 'onboarded').map((one) => one.name);
    const findings = [
      info('redirect_planned', name, { port, sources: after.sources }),
      ...(clusters.length > 0 ? [warning('clusters_use_old_port', name, { port: oldPort, clusters })] : []),
    ];
    return { steps, findings, quorum: null };
  }

  /** The rules stay until no node dials their port, so this may take two jobs. */
  private async planOff(request: Request): Promise<Plan> {
    const { arbiter, instance } = request.target;
    const before = instance.redirect;
    const removal = [setRedirect(arbiter, instance, null)];
    if (before === null) return { steps: inStages(removal), findings: [], quorum: null };
    const clusters = await this.clustersAt(before.port, request);
    const after = clusters.length > 0 ? { ...before, isEnding: true } : null;
    // A repeated request is the way to load rules that are still needed, without switching the redirect on again.
    const reload = before.isEnding ? [setRedirect(arbiter, instance, before)] : [];
    return {
      steps: inStages(after ? reload : removal, [recordRedirect(arbiter.name, { before, after })]),
      findings: after ? [warning('redirect_in_use', arbiter.name, { port: before.port, clusters })] : [],
      quorum: null,
    };
  }

  private async obstacles(request: Request, wanted: Redirect, { clusters: listed }: ArbiterFacts): Promise<Finding[]> {
    const { arbiter, instance } = request.target;
    const all = await this.arbiters.instancesOf(this.database.read, EVERYTHING, arbiter.id);
    const port = instance.redirect?.port ?? wanted.port;
    const clusters = port === wanted.port ? [] : await this.clustersAt(port, request);
    return [
      ...(await this.portTaken(request, wanted.port)),
      ...takenSources(arbiter.name, instance.id, wanted, all),
      ...(listed.kind === 'known' ? missedNodes(arbiter.name, wanted, listed.value) : [listed.finding]),
      ...(clusters.length > 0 ? [error('redirect_in_use', arbiter.name, { port, clusters })] : []),
    ];
  }

  private async portTaken({ target: { arbiter }, openHost }: Request, port: number): Promise<Finding[]> {
    const address = voteAddressOf(arbiter);
    try {
      const output = await openHost(arbiter.id, arbiter.address).wait(
        SCRIPTS.lookPort,
        [address, String(port)],
        LOOK_MS,
      );
      const program = output.trim();
      return program === '' ? [] : [error('redirect_port_taken', arbiter.name, { address, port, program })];
    } catch (thrown) {
      return [hostFailure(thrown)];
    }
  }

  /** The names of the clusters that may dial this port. */
  private async clustersAt(port: number, { target: { served }, openHost }: Request): Promise<string[]> {
    const names: string[] = [];
    for (const { name, nodes } of served.filter(({ state }) => state === 'onboarded')) {
      const found = await probeNodes(nodes, openHost, this.clock);
      if (found.some((node) => mayDial(port, node))) names.push(name);
    }
    return names;
  }
}

/** Records which port the nodes are to dial. */
const recordRedirect = recordStep<RedirectChange>({
  name: 'record-redirect',
  title: 'Record the port that nodes dial',
  do: (work, records) => store(records, work, work.input.after),
  undo: (work, records) => store(records, work, work.input.before),
});

const store = async (
  { tx, arbiters, audit }: Records,
  { job, subject }: StepWork<RedirectChange>,
  redirect: Redirect | null,
): Promise<void> => {
  // A job for another customer may have declared the same address since this one was planned.
  await arbiters.hold(tx, job.arbiterId);
  const all = await arbiters.instancesOf(tx, EVERYTHING, job.arbiterId);
  const instance = all.find(({ id }) => id === job.instanceId);
  if (!instance || isDeepStrictEqual(instance.redirect, redirect)) return;
  const { id: instanceId, arbiterId, customerId, port } = instance;
  const [taken] = redirect ? takenSources(subject, instanceId, redirect, all) : [];
  if (taken) throw new StepFailure(taken);
  await arbiters.storeRedirect(tx, instanceId, redirect);
  const votePort = votePortOf({ port, redirect });
  await audit(customerId, {
    kind: 'instance.redirected',
    data: { instanceId, arbiterId, port, votePort, sources: redirect?.sources ?? [] },
  });
};
