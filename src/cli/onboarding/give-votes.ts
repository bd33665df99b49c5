import type { Arbiter, Cluster, Instance, Job, NewOnboarding, Onboarding, Plan } from '../../../client/umpire.ts';
import { exitCodeOf } from '../command.ts';
import { EXIT, nullIfDeclined, Stop, worstOf, yesIf, type ExitCode } from '../exit.ts';
import { failureText } from '../failure.ts';
import type { Trust } from '../hosts/trust.ts';
import { askQuestions, bootWaitOf, effectOf, planDetails, planSummary } from '../jobs/plans.ts';
import { exitCodeOfJob, followInWindow, followJob, outcomeOf, showPlan, type JobFlags } from '../jobs/run-job.ts';
import { neededWindow, planInWindow } from '../permits/offer-window.ts';
import { ensureRoutineSigned } from '../permits/sign-permit.ts';
import { readGuestsNow } from '../requests.ts';
import type { Session } from '../session.ts';
import { guestsLine } from '../terminal/guests.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, fullName } from '../terminal/text.ts';
import { aFewAtOnce, IN_BULK } from './a-few-at-once.ts';
import { awaitRestriction } from './await-restriction.ts';
import { RecordedAccess } from './recorded-access.ts';
import { closePort, QnetdWarnings, withoutFirewall, type Voter } from './voter.ts';

export interface OnboardFlags extends JobFlags {
  readonly acceptOddNodeRisk?: boolean;
  readonly adjustSbd?: boolean;
  /** Whether the user has asked for a firewall. */
  readonly firewall?: boolean;
  readonly restricted?: true;
}

interface Planned {
  readonly cluster: Cluster;
  readonly onboarding: Onboarding;
  readonly plan: Plan;
}

interface OnboardingOutcome {
  readonly exitCode: ExitCode;
  /** The job of each cluster, or its plan if none was started. */
  readonly results: readonly (Job | Plan)[];
}

/** Takes the onboardings of registered clusters to their end, with one question about all plans, and adds a firewall on request. */
export class GiveVotes {
  private readonly failures: ExitCode[] = [];
  private readonly access: RecordedAccess;

  constructor(
    private readonly session: Session,
    trust: Trust,
    private readonly flags: OnboardFlags,
  ) {
    this.access = new RecordedAccess(session, trust);
  }

  /** @param overview of the clusters whose plans are allowed; it comes just before the question */
  async to(
    all: readonly Cluster[],
    mayPrepare: boolean,
    overview?: (allowed: Cluster[]) => string,
  ): Promise<OnboardingOutcome> {
    const { session, flags } = this;
    if (flags.plan) return this.preview(all);
    if (flags.restricted) await ensureRoutineSigned(session, flags.key);
    const ready = await this.prepare(await this.votersOf(all), mayPrepare);
    const { planned } = await planInWindow(session, () => this.planAll(ready), flags);
    for (const { cluster, plan } of planned) session.terminal.say(planSummary(fullName(cluster), plan));
    const allowed = planned.filter(({ plan }) => plan.allowed);
    const refused = planned.filter((one) => !allowed.includes(one)).map(({ plan }) => plan);
    if (refused.length > 0) this.failures.push(EXIT.no);
    if (allowed.length === 0) return { exitCode: worstOf(this.failures), results: planned.map(({ plan }) => plan) };

    if (overview) session.terminal.say(overview(allowed.map(({ cluster }) => cluster)));
    const bootWait = allowed.map(({ plan }) => bootWaitOf(plan)).find(Boolean);
    if (bootWait) session.terminal.say(bootWait);
    const toClose = flags.firewall ? withoutFirewall(session, ready) : [];
    if (toClose.length > 0)
      session.terminal.say(
        "Afterwards, the qnetd's port is closed to all but the nodes. If their site gets another address, they lose the vote.",
      );
    const text = allowed.map(({ cluster, plan }) => `${fullName(cluster)}\n${planDetails(plan)}`).join('\n\n');
    await session.confirm(planned.length === 1 ? 'Onboard it?' : `Onboard ${counted(allowed.length, 'cluster')}?`, {
      label: 'the steps and the diff',
      text,
    });
    const jobs = (await aFewAtOnce(allowed, (one) => this.onboard(one, allowed.length > 1), IN_BULK.jobs)).flat();
    const done = new Set(jobs.filter(({ state }) => state === 'done').map(({ clusterId }) => clusterId));
    await aFewAtOnce(
      toClose.filter(({ clusters }) => clusters.some(({ id }) => done.has(id))),
      async (voter) => this.failures.push(await closePort(session, voter)),
    );
    return { exitCode: worstOf(this.failures), results: [...jobs, ...refused] };
  }

  /** Plans again after a yes to the plan's questions. A no leaves only this cluster out. */
  private async afterQuestions(one: Planned): Promise<Planned> {
    const answer = await askQuestions(this.session, fullName(one.cluster), one.plan).catch(nullIfDeclined);
    return answer && 'options' in answer ? this.plan(one.cluster, answer.options) : one;
  }

  /** Begins no onboarding. */
  private async preview(clusters: readonly Cluster[]): Promise<OnboardingOutcome> {
    const { session } = this;
    const planned = await aFewAtOnce(clusters, async (cluster) => {
      const preview = await session.umpire.onboardings.preview(this.requestFor(cluster));
      return { name: fullName(cluster), plan: await this.planIn(preview, cluster) };
    });
    const results = planned.map(({ plan }) => plan);
    const [only] = planned;
    if (only && planned.length === 1 && session.terminal.format !== 'json')
      return { exitCode: showPlan(session, only.name, only.plan), results };
    for (const { name, plan } of planned) session.terminal.say(planSummary(name, plan));
    return { exitCode: yesIf(results.every(({ allowed }) => allowed)), results };
  }

  private async votersOf(clusters: readonly Cluster[]): Promise<Voter[]> {
    const arbiters = new Map<string, Arbiter>();
    const voters = new Map<string, Voter>();
    for (const cluster of clusters) {
      const arbiter = arbiters.get(cluster.arbiterId) ?? (await this.arbiterOf(cluster));
      arbiters.set(arbiter.id, arbiter);
      const instance =
        arbiter.instances.find(({ id }) => id === cluster.instanceId) ??
        ({ id: cluster.instanceId, state: 'prepared', firewalled: true } as Instance);
      const voter = voters.getOrInsert(instance.id, { arbiter, instance, clusters: [] });
      voter.clusters.push(cluster);
    }
    return [...voters.values()];
  }

  /** A customer's token sees no arbiter, so its qnetd is left to the MSP. */
  private async arbiterOf({ arbiterId: id, arbiterName }: Cluster): Promise<Arbiter> {
    return arbiterName === null ? ({ id, instances: [] } as unknown as Arbiter) : this.session.umpire.arbiters.get(id);
  }

  /** The first one on each arbiter goes alone, because it may need Umpire's key or install packages. @returns those that are ready */
  private async prepare(voters: readonly Voter[], mayPrepare: boolean): Promise<Voter[]> {
    const { terminal } = this.session;
    const missing = voters.filter(({ instance }) => instance.state !== 'prepared');
    const started = new Set<Voter>();
    const label = ({ arbiter, instance }: Voter): string =>
      `qnetd${instance.customerName ? ` for ${instance.customerName}` : ''} on ${arbiter.name}, port ${instance.port}`;
    const warnings = new QnetdWarnings(this.session);
    const byArbiter = [...Map.groupBy(missing, ({ arbiter }) => arbiter).values()];
    // A failure is reported when the qnetd is started.
    for (const [first] of byArbiter) if (first) await warnings.show(first).catch(() => null);
    if (missing.length > 0 && !mayPrepare)
      await this.session.confirm(
        `${missing.map((voter) => `There is no ${label(voter)}.\n`).join('')}Start ${missing.length > 1 ? 'them' : 'it'}?`,
      );
    const start = async (voter: Voter): Promise<void> => {
      terminal.say(`Starting ${label(voter)}…`);
      const [job] = await this.run(() => this.startQnetd(voter, warnings), true);
      if (job?.state === 'done') started.add(voter);
      else if (job) terminal.say(outcomeOf(job));
    };
    for (const all of byArbiter) {
      await aFewAtOnce(all.slice(0, 1), start);
      await aFewAtOnce(all.slice(1), start, IN_BULK.qnetds);
    }
    return voters.filter((voter) => !missing.includes(voter) || started.has(voter));
  }

  private async startQnetd(voter: Voter, warnings: QnetdWarnings): Promise<Job> {
    const { arbiter, clusters } = voter;
    const { umpire } = this.session;
    await this.access.to([arbiter], () => warnings.show(voter));
    const begun = await umpire.onboardings.create(this.requestFor(clusters[0] as Cluster));
    const { jobId, findings } = await this.access.to([arbiter], () => umpire.onboardings.continue(begun, {}));
    if (jobId === null) throw new Stop(EXIT.no, 'refused', findingsText(findings) || 'Run the same command again.');
    return umpire.jobs.get(jobId);
  }

  private requestFor({ id: clusterId }: Cluster, answers: object = {}): NewOnboarding {
    const { acceptOddNodeRisk, adjustSbd, restricted, option } = this.flags;
    return { clusterId, restricted, options: { acceptOddNodeRisk, adjustSbd, ...option, ...answers } };
  }

  /** With the findings of those plans that a window would clear. One that is refused anyway must not hold up the others. */
  private async planAll(voters: readonly Voter[]) {
    const clusters = voters.flatMap((voter) => voter.clusters);
    const first = await aFewAtOnce(clusters, (cluster) => this.plan(cluster), IN_BULK.plans);
    const planned = await Array.fromAsync(first, (one) => this.afterQuestions(one));
    return { planned, findings: planned.flatMap(({ plan }) => (neededWindow(plan.findings) ? plan.findings : [])) };
  }

  private async plan(cluster: Cluster, answers?: object): Promise<Planned> {
    const { onboardings } = this.session.umpire;
    const begun = await onboardings.create(this.requestFor(cluster, answers));
    const onboarding = await this.access.to(cluster.nodes, () => onboardings.continue(begun, { startQnetd: false }));
    return { cluster, onboarding, plan: await this.planIn(onboarding, cluster) };
  }

  private async planIn({ jobKind, plan }: Pick<Onboarding, 'jobKind' | 'plan'>, cluster: Cluster): Promise<Plan> {
    const { umpire, terminal } = this.session;
    if (jobKind === 'reconcile')
      terminal.say(`${fullName(cluster)} already has a quorum device, which Umpire would take over.`);
    // There is no plan while a job of an earlier run is in the way. The refusal of another one says what to do about it.
    return plan ?? umpire.jobs.plan({ kind: 'onboard', clusterId: cluster.id });
  }

  private async onboard({ cluster, onboarding, plan }: Planned, isQuiet: boolean): Promise<Job[]> {
    const { umpire, terminal } = this.session;
    const approve = async (): Promise<Job> => {
      const { jobId } = await umpire.onboardings.approve(onboarding, { confirmed: plan.outline });
      if (jobId === null) throw new Stop(EXIT.no, 'already_onboarded', `${fullName(cluster)} is already onboarded.`);
      return umpire.jobs.get(jobId);
    };
    const jobs = await this.run(approve, isQuiet, this.flags.detach);
    for (const job of jobs) {
      const text = job.state === 'done' ? `${fullName(cluster)} has its vote: ${effectOf(job)}` : outcomeOf(job);
      const guests = job.state === 'done' && (await this.guestsOf(cluster));
      terminal.tell(guests ? `${text}\n${guests}` : text);
      if (job.state === 'done' && onboarding.restricted)
        this.failures.push(await awaitRestriction(this.session, onboarding));
    }
    return jobs;
  }

  /** The cluster has its vote, whatever becomes of this question. */
  private async guestsOf(cluster: Cluster): Promise<string | null> {
    const guests = await readGuestsNow(this.session, cluster).catch(() => undefined);
    return guests ? guestsLine(guests, cluster) : null;
  }

  /** @returns the job, or nothing if it was refused */
  private async run(start: () => Promise<Job>, isQuiet: boolean, detach = false): Promise<Job[]> {
    try {
      const started = await start();
      if (detach) return [started];
      // Quiet jobs run side by side, and cannot share the terminal for a question.
      const job = await (isQuiet
        ? followJob(this.session, started, true)
        : followInWindow(this.session, started, this.flags.key));
      this.failures.push(exitCodeOfJob(job));
      return [job];
    } catch (thrown) {
      this.session.terminal.say(failureText(thrown));
      this.failures.push(exitCodeOf(thrown));
      return [];
    }
  }
}
