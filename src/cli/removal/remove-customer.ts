import { AwaitsApproval, UmpireError, type Approval, type Finding, type NewJob } from '../../../client/umpire.ts';
import { retirement } from '../commands/arbiter-jobs.ts';
import type { OffboardFlags } from '../commands/cluster-jobs.ts';
import { leftOnHost } from '../commands/tunnels.ts';
import { EXIT, Stop, yesIf, type ExitCode } from '../exit.ts';
import { quoted, find } from '../find.ts';
import { awaitJobs, finishJob } from '../jobs/run-job.ts';
import { planInWindow } from '../permits/offer-window.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { oneLine } from '../terminal/text.ts';
import { exactHits } from '../../kernel/exact-hits.ts';
import { folded } from '../../kernel/folded.ts';
import { accessOf } from './customer-access.ts';
import { arbitersOf, customerPlanDetails, customerPlanText, planCustomer, type CustomerPlan } from './customer-plan.ts';

/* Every part is an existing job or request, and looks at what is left, so the command can be repeated after any of them. */

export interface CustomerFlags extends OffboardFlags {
  readonly offboard?: boolean;
  readonly erase?: boolean;
}

export const KEPT_BY_ERASURE =
  'The audit log, the issued certificates and reports about all customers still name it. For all that stays, see /manual/how-to/remove.';

const awaiting = ({ umpire }: Session): Promise<Approval[]> =>
  Array.fromAsync(umpire.approvals.all({ state: 'awaiting' }));

/** What a request for a job is about. */
const subjectOf = (request: object): string => {
  const { kind, clusterId, arbiterId, options } = request as Record<string, unknown> & {
    options?: { customerId?: string };
  };
  return JSON.stringify([kind, clusterId ?? arbiterId, options?.customerId]);
};

const isAbout = ({ request }: Approval, job: NewJob): boolean => subjectOf(request) === subjectOf(job);

const stopForApprovals = (approvals: readonly Approval[]): Stop => {
  // Two customers may have a cluster of the same name, or a qnetd on the same arbiter.
  const lines = approvals.map(({ id, kind, subject }) => `  umpire approve ${id}    # ${kind} ${oneLine(subject)}`);
  const text = ['A second person has to approve this:', ...lines, 'Then repeat this command.'].join('\n');
  return new Stop(EXIT.person, 'awaits_approval', text);
};

/** One after another. All approvals are requested together, and none twice. @throws Stop unless all end done */
const runJobs = async (session: Session, jobs: readonly NewJob[]): Promise<void> => {
  const earlier = await awaiting(session);
  const approvals = jobs.flatMap((job) => earlier.find((approval) => isAbout(approval, job)) ?? []);
  for (const job of jobs.filter((one) => !approvals.some((approval) => isAbout(approval, one)))) {
    try {
      await finishJob(session, await session.umpire.jobs.start(job));
    } catch (thrown) {
      if (!(thrown instanceof AwaitsApproval)) throw thrown;
      approvals.push(thrown.approval);
    }
  }
  if (approvals.length > 0) throw stopForApprovals(approvals);
};

/** All votes go first, so that Umpire can still give each of them back if one cluster fails. @returns what stays on the nodes */
const removeClusters = async (session: Session, { clusters }: CustomerPlan): Promise<Finding[]> => {
  const { umpire, terminal } = session;
  const jobs = clusters.flatMap(({ offboarding: job }) => (job ? { ...job.request, confirmed: job.plan.outline } : []));
  await runJobs(session, jobs);
  const left: Finding[] = [];
  for (const { cluster } of clusters) {
    const { findings } = await umpire.clusters.remove(cluster.id, {});
    terminal.say(`Deleted ${cluster.name}.\n${findingsText(findings)}`.trimEnd());
    left.push(...findings);
  }
  return left;
};

/** Not before the votes are gone, so that a removal that is given up leaves the approvals on. */
const requireApprovalsWaived = async (session: Session, customerId: string): Promise<void> => {
  const { customers } = session.umpire;
  if (!(await customers.get(customerId)).requiresApproval) return;
  const earlier = (await awaiting(session)).find(
    (one) => one.kind === 'waive-approvals' && one.customerId === customerId,
  );
  throw stopForApprovals([earlier ?? (await customers.waiveApprovals(customerId))]);
};

const removeAccess = async ({ umpire, terminal }: Session, customerId: string): Promise<void> => {
  // No cluster is left, so these are hosts that Umpire has never been allowed to change.
  for (const tunnel of await Array.fromAsync(umpire.tunnels.all({ customerId }))) terminal.say(leftOnHost(tunnel));
  for (const { name, customerId: owner } of await Array.fromAsync(umpire.jumpHosts.all()))
    if (owner === customerId)
      terminal.say(oneLine(`Umpire's SSH key stays in authorized_keys on the jump host ${name}.`));
  for (const access of await accessOf(umpire, customerId))
    await access.remove().catch((thrown: unknown) => {
      // It has gone with an earlier one, as an invitation does with the token that made it.
      if (!(thrown instanceof UmpireError && thrown.status === 404)) throw thrown;
    });
};

const retireQnetds = async (session: Session, customerId: string, { arbiterGone }: CustomerFlags): Promise<void> => {
  const arbiters = await arbitersOf(session, customerId);
  for (const { id } of arbiters) await awaitJobs(session, { arbiterId: id });
  await runJobs(
    session,
    arbiters.map(({ id }) => retirement(id, customerId, arbiterGone)),
  );
};

/** An interrupted run has left its job running. */
const awaitJobsOfCustomer = (session: Session, customerId: string): Promise<void> =>
  awaitJobs(session, {}, (job) => job.customerId === customerId || job.options['customerId'] === customerId);

const NOTHING_LEFT: CustomerPlan = { allowed: true, findings: [], clusters: [], arbiters: [], access: [] };

const makePlan = async (session: Session, customer: LeavingCustomer, flags: CustomerFlags): Promise<CustomerPlan> => {
  if (customer.isDeleted) return NOTHING_LEFT;
  // It would delete its own token halfway.
  if ((await session.umpire.me.get()).customerId !== null)
    throw new Stop(EXIT.no, 'forbidden', 'Only the provider can remove a customer.');
  if (!flags.plan) await awaitJobsOfCustomer(session, customer.id);
  return planInWindow(session, () => planCustomer(session, customer.id, flags), flags);
};

const carryOut = async (session: Session, id: string, plan: CustomerPlan, flags: CustomerFlags): Promise<Finding[]> => {
  session.terminal.say('If this is interrupted, run the same command again.');
  const left = await removeClusters(session, plan);
  await requireApprovalsWaived(session, id);
  await removeAccess(session, id);
  await retireQnetds(session, id, flags);
  await awaitJobsOfCustomer(session, id);
  await session.umpire.customers.delete(id, { ifMatch: '*' });
  return left;
};

export const removeCustomer = async (session: Session, text: string, flags: CustomerFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const customer = await findLeavingCustomer(session, text);
  const { id: customerId, isDeleted } = customer;
  const name = oneLine(customer.name);
  const removed = `Removed ${name}. To erase its history too: umpire remove --customer ${quoted(customer.name)} --erase`;
  const plan = await makePlan(session, customer, flags);
  const clusterIds = plan.clusters.map(({ cluster }) => cluster.id);
  const answer = { customerId, allowed: plan.allowed, clusterIds, findings: plan.findings, erasure: null };
  if (isDeleted && !flags.erase) {
    terminal.done(removed, answer);
    return EXIT.yes;
  }
  const summary = customerPlanText(name, plan, flags.erase);
  const details = plan.allowed ? customerPlanDetails(plan) : '';
  if (flags.plan || !plan.allowed) {
    terminal.done(`${summary}\n\n${details}`.trimEnd(), answer);
    return yesIf(plan.allowed);
  }
  if (session.flags.yes && !flags.offboard && plan.clusters.some(({ offboarding }) => offboarding))
    throw new Stop(EXIT.no, 'cluster_onboarded', `${name} still has a vote. Add --offboard to take it away.`);
  terminal.say(summary);
  const question = flags.erase ? `Remove and erase ${name}?` : `Remove ${name}?`;
  await session.confirm(question, details ? { label: 'the steps and the diff', text: details } : undefined);
  const findings = isDeleted ? [] : await carryOut(session, customerId, plan, flags);
  const erasure = flags.erase ? await umpire.customers.erase(customerId, { name: customer.name }) : null;
  const erased = `Removed ${name}, and erased its history. ${KEPT_BY_ERASURE}`;
  terminal.done(erasure ? erased : removed, { ...answer, findings, erasure });
  return EXIT.yes;
};

interface LeavingCustomer {
  readonly id: string;
  readonly name: string;
  /** Only its history is left. */
  readonly isDeleted: boolean;
}

/** Only the audit log still knows such customers. The one that went last comes first. */
const findGone = async ({ umpire }: Session, text: string, how: 'deleted' | 'erased'): Promise<LeavingCustomer[]> =>
  (await Array.fromAsync(umpire.audit.all({ kind: `customer.${how}` })))
    .map(({ data }) => ({ id: String(data['customerId']), name: String(data['name']), isDeleted: true }))
    .filter(({ id, name }) => [id, name].map(folded).includes(folded(text)));

/** @throws Stop if each former customer with this name is erased */
const findDeleted = async (session: Session, text: string): Promise<LeavingCustomer | undefined> => {
  const erased = await findGone(session, text, 'erased');
  const deleted = (await findGone(session, text, 'deleted')).find(({ id }) => !erased.some((one) => one.id === id));
  if (deleted || !erased[0]) return deleted;
  throw new Stop(EXIT.usage, 'not_found', `${oneLine(erased[0].name)} has already been erased.`);
};

/** The whole name of a deleted or erased customer must not be taken for the beginning of another name. */
export const findLeavingCustomer = async (session: Session, text: string): Promise<LeavingCustomer> => {
  const { items } =
    text.trim() === '' ? { items: [] } : await session.umpire.search.find({ q: text, type: 'customer' });
  const deleted = exactHits(items).length === 0 && (await findDeleted(session, text));
  return deleted || { ...(await find(session, text, 'customer')), isDeleted: false };
};
