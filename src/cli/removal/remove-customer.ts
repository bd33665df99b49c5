import { setTimeout as pause } from 'node:timers/promises';
import type { Approval, CustomerRemoval, CustomerRemovalPlan } from '../../../client/umpire.ts';
import { exactHits } from '../../kernel/exact-hits.ts';
import { folded } from '../../kernel/folded.ts';
import type { OffboardFlags } from '../commands/cluster-jobs.ts';
import { EXIT, notFound, Stop, yesIf, type ExitCode } from '../exit.ts';
import { nullIfMissing } from '../failure.ts';
import { find, quoted } from '../find.ts';
import { planDetails, planSummary } from '../jobs/plans.ts';
import { awaitJobs, finishJob, waitingFor } from '../jobs/run-job.ts';
import { planInWindow } from '../permits/offer-window.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, indented, oneLine } from '../terminal/text.ts';

export interface CustomerFlags extends OffboardFlags {
  readonly offboard?: boolean;
  readonly erase?: boolean;
}

export const KEPT_BY_ERASURE =
  'The audit log, the issued certificates and reports about all customers still name it. For all that stays, see /manual/how-to/remove.';

const POLL_MS = 500;

type ClusterPlan = CustomerRemovalPlan['clusters'][number];

const clusterText = ({ name, offboarding, allowed, findings }: ClusterPlan): string =>
  offboarding
    ? planSummary(name, offboarding)
    : [`${name}: ${allowed ? 'It has no vote.' : 'Refused.'}`, findingsText(findings)].join('\n').trimEnd();

const customerPlanText = (name: string, plan: CustomerRemovalPlan, erases: boolean | undefined): string => {
  const { allowed, clusters, arbiters, access } = plan;
  if (!allowed)
    return [
      `${name} cannot be removed now. Nothing was changed.`,
      ...clusters.filter((cluster) => !cluster.allowed).map((cluster) => indented(clusterText(cluster))),
      'For a cluster of four or more with a dead node, run "umpire remove CLUSTER --absent NODE" first. For one that no longer exists, run "umpire forget CLUSTER".',
    ].join('\n');
  const ofClusters = [
    `Take the vote away from ${counted(clusters.length, 'cluster')}, and remove Umpire from the nodes, except for an SSH key that you supplied:`,
    ...clusters.map((cluster) => indented(clusterText(cluster))),
  ];
  return [
    ...(clusters.length > 0 ? ofClusters : []),
    ...(access.length > 0 ? [`Delete ${access.map(({ count, noun }) => counted(count, noun)).join(', ')}.`] : []),
    ...arbiters.map((arbiter) => `Stop the qnetd of ${name} on ${oneLine(arbiter.name)}, and delete its key.`),
    erases ? `Erase ${name} with its history. Only a backup can bring it back.` : `Delete ${name}. Its history stays.`,
  ].join('\n');
};

/** The steps and the diff of each cluster. */
const customerPlanDetails = ({ clusters }: CustomerRemovalPlan): string =>
  clusters
    .flatMap(({ name, offboarding }) => (offboarding ? `${name}:\n${planDetails(offboarding)}` : []))
    .join('\n\n');

const stopForApprovals = (approvals: readonly Approval[]): Stop => {
  // Two customers may have a cluster of the same name, or a qnetd on the same arbiter.
  const lines = approvals.map(({ id, kind, subject }) => `  umpire approve ${id}    # ${kind} ${oneLine(subject)}`);
  const text = ['A second person has to approve this:', ...lines, 'Then repeat this command.'].join('\n');
  return new Stop(EXIT.person, 'awaits_approval', text);
};

/** @param wasUnderWay an earlier run began it @throws Stop unless it ends done */
const follow = async (session: Session, begun: CustomerRemoval, wasUnderWay: boolean): Promise<CustomerRemoval> => {
  const { umpire, terminal } = session;
  const shown = new Set(wasUnderWay ? begun.jobs.filter(({ state }) => state === 'done').map(({ id }) => id) : []);
  const isNews = (key: string): boolean => !shown.has(key) && Boolean(shown.add(key));
  for (let removal = begun; ; removal = await umpire.customers.removal(begun.customerId)) {
    const { state, deletedClusters, leftOnHosts, jobs, approvals, findings } = removal;
    for (const cluster of deletedClusters.filter(({ id }) => isNews(id)))
      terminal.say(`Deleted ${cluster.name}.\n${findingsText(cluster.findings)}`.trimEnd());
    for (const left of leftOnHosts.filter(isNews)) terminal.say(oneLine(left));
    for (const job of jobs.filter(({ id }) => isNews(id))) {
      if (wasUnderWay) terminal.say(waitingFor(job));
      await finishJob(session, job);
    }
    if (state === 'done') return removal;
    if (state === 'stopped') throw new Stop(EXIT.no, 'refused', findingsText(findings), findings);
    if (state === 'waiting' && approvals.length > 0) throw stopForApprovals(approvals);
    await pause(POLL_MS);
  }
};

const isUnderWay = async ({ umpire }: Session, customerId: string): Promise<boolean> => {
  const removal = await umpire.customers.removal(customerId).catch(nullIfMissing);
  return removal !== null && removal.state !== 'stopped';
};

/** Its empty outline lets no new removal begin. */
const NOTHING_NEW: CustomerRemovalPlan = { allowed: true, clusters: [], arbiters: [], access: [], outline: [] };

const makePlan = async (session: Session, id: string, flags: CustomerFlags): Promise<CustomerRemovalPlan> => {
  const { removePackages, arbiterGone } = flags;
  // The plan of a cluster is refused while a job changes it.
  if (!flags.plan) await awaitJobs(session, {}, (job) => job.customerId === id);
  const planning = async () => {
    const request = { removePackages, arbiterGone, dryRun: true };
    const plan = (await session.umpire.customers.remove(id, request)) as CustomerRemovalPlan;
    return { ...plan, findings: plan.clusters.flatMap(({ findings }) => findings) };
  };
  return planInWindow(session, planning, flags);
};

const begin = async (session: Session, id: string, confirmed: string[], flags: CustomerFlags) => {
  const { removePackages, arbiterGone } = flags;
  // Without --yes, a person has read the plan.
  const offboard = flags.offboard || !session.flags.yes;
  const begun = await session.umpire.customers.remove(id, { offboard, removePackages, arbiterGone, confirmed });
  const aim = flags.erase ? 'erase the history' : 'follow it';
  session.terminal.say(`If this is interrupted, the removal goes on. Run the same command again to ${aim}.`);
  return begun as CustomerRemoval;
};

export const removeCustomer = async (session: Session, text: string, flags: CustomerFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const customer = await findLeavingCustomer(session, text);
  const { id: customerId, isDeleted } = customer;
  const name = oneLine(customer.name);
  const removed = `Removed ${name}. To erase its history too: umpire remove --customer ${quoted(customer.name)} --erase`;
  const wasUnderWay = !isDeleted && !flags.plan && (await isUnderWay(session, customerId));
  const plan = isDeleted || wasUnderWay ? NOTHING_NEW : await makePlan(session, customerId, flags);
  const answerAbout = (clusters: readonly Pick<ClusterPlan, 'clusterId' | 'findings'>[]) => ({
    customerId,
    allowed: plan.allowed,
    clusterIds: clusters.map(({ clusterId }) => clusterId),
    findings: clusters.flatMap(({ findings }) => findings),
    erasure: null,
  });
  if (isDeleted && !flags.erase) return terminal.conclude(removed, answerAbout([]));
  const summary = customerPlanText(name, plan, flags.erase);
  const details = plan.allowed ? customerPlanDetails(plan) : '';
  if (flags.plan || !plan.allowed)
    return terminal.conclude(`${summary}\n\n${details}`.trimEnd(), answerAbout(plan.clusters), yesIf(plan.allowed));
  if (wasUnderWay) terminal.say(`The removal of ${name} is under way.`);
  if (!wasUnderWay || flags.erase) {
    terminal.say(summary);
    const question = flags.erase ? `Remove and erase ${name}?` : `Remove ${name}?`;
    await session.confirm(question, details ? { label: 'the steps and the diff', text: details } : undefined);
  }
  const begun = isDeleted ? null : await begin(session, customerId, plan.outline, flags);
  const deleted = begun ? (await follow(session, begun, wasUnderWay)).deletedClusters : [];
  const erasure = flags.erase ? await umpire.customers.erase(customerId, { name: customer.name }) : null;
  const erased = `Removed ${name}, and erased its history. ${KEPT_BY_ERASURE}`;
  const answer = answerAbout(deleted.map(({ id, findings }) => ({ clusterId: id, findings })));
  return terminal.conclude(erasure ? erased : removed, { ...answer, erasure });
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
  throw notFound(`${oneLine(erased[0].name)} has already been erased.`);
};

/** The whole name of a deleted or erased customer must not be taken for the beginning of another name. */
export const findLeavingCustomer = async (session: Session, text: string): Promise<LeavingCustomer> => {
  const { items } =
    text.trim() === '' ? { items: [] } : await session.umpire.search.find({ q: text, type: 'customer' });
  const deleted = exactHits(items).length === 0 && (await findDeleted(session, text));
  return deleted || { ...(await find(session, text, 'customer')), isDeleted: false };
};
