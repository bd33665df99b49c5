import { Option, type Command } from 'commander';
import { AwaitsApproval, type Arbiter, type Cluster, type Hit, type Removal } from '../../../client/umpire.ts';
import { exactHits } from '../../kernel/exact-hits.ts';
import { action } from '../command.ts';
import { EXIT, isStop, notFound, Stop, wrongUsage, yesIf, type ExitCode } from '../exit.ts';
import { find, findPreferring, pathOf, quoted } from '../find.ts';
import { awaitJobs, completeJob, showPlan } from '../jobs/run-job.ts';
import { planInWindow } from '../permits/offer-window.ts';
import {
  findLeavingCustomer,
  KEPT_BY_ERASURE,
  removeCustomer,
  type CustomerFlags,
} from '../removal/remove-customer.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, fullName, oneLine } from '../terminal/text.ts';
import { retirement } from './arbiter-jobs.ts';
import { offboarding, withOffboardFlags } from './cluster-jobs.ts';

/* The commands that delete a cluster, an arbiter or a customer. */

interface RemoveFlags extends CustomerFlags {
  readonly keepKey?: boolean;
  readonly customer?: string;
}

const showRemoval = ({ terminal }: Session, headline: string, plan: Removal): ExitCode =>
  terminal.conclude([headline, findingsText(plan.findings)].filter(Boolean).join('\n'), plan, yesIf(plan.allowed));

const removeCluster = async (session: Session, cluster: Cluster, flags: RemoveFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { keepKey } = flags;
  const name = fullName(cluster);
  const deletion = `${name}${keepKey ? '' : ", and remove Umpire's SSH key and any tunnel from its nodes"}`;
  if (cluster.state === 'onboarded') {
    // Scripts count on this refusal, and nobody sees their plan.
    if (session.flags.yes && !flags.offboard && !flags.plan)
      throw new Stop(EXIT.no, 'cluster_onboarded', `${name} still has its vote. Add --offboard to take it away.`);
    const request = offboarding(cluster, flags);
    if (flags.plan) return showPlan(session, name, await umpire.jobs.plan(request));
    await completeJob(session, name, request, `Take its vote away, delete ${deletion}?`);
  } else {
    // Nobody should be asked about what would be refused.
    const dryRun = () => umpire.clusters.remove(cluster.id, { keepKey, dryRun: true });
    const plan = await planInWindow(session, dryRun, flags);
    if (flags.plan || !plan.allowed)
      return showRemoval(
        session,
        plan.allowed ? `This would delete ${deletion}.` : `${name} cannot be deleted now.`,
        plan,
      );
    await session.confirm(`Delete ${deletion}?`);
  }
  const removal = await umpire.clusters.remove(cluster.id, { keepKey });
  const left = findingsText(removal.findings) || 'Umpire can no longer log in to its nodes.';
  return terminal.conclude(`Deleted ${name}.\n${left}`, removal);
};

const requireNoClusters = async (
  session: Session,
  { type, id, name }: Pick<Hit, 'type' | 'id' | 'name'>,
  advice: string,
): Promise<void> => {
  const { items, total } = await session.umpire.clusters.list({ [`${type}Id`]: id, limit: 5 });
  if (items.length === 0) return;
  const names = `${items.map(pathOf).join(', ')}${total > items.length ? ', …' : ''}`;
  throw new Stop(EXIT.no, 'has_clusters', `${name} still has ${counted(total, 'cluster')}: ${names}\n${advice}`);
};

const retire = (session: Session, arbiter: Arbiter, customer: Pick<Hit, 'id' | 'name'>, arbiterGone?: boolean) =>
  completeJob(
    session,
    `The qnetd of ${oneLine(customer.name)} on ${arbiter.name}`,
    retirement(arbiter.id, customer.id, arbiterGone),
    'Stop it, and delete its key?',
  );

const removeArbiter = async (session: Session, hit: Hit, flags: RemoveFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const name = quoted(hit.name);
  const advice = `Move them first: umpire campaign move --arbiter ${name} --to OTHER --reason WHY`;
  await requireNoClusters(session, hit, advice);
  const arbiter = await umpire.arbiters.get(hit.id);
  const qnetds = arbiter.instances.filter(({ state }) => state === 'prepared');
  if (qnetds.some(({ customerId }) => customerId === null))
    throw new Stop(EXIT.no, 'arbiter_not_empty', `Umpire cannot stop a shared qnetd. Run: umpire forget ${name}`);
  const work = `stop ${counted(qnetds.length, 'qnetd')} on ${arbiter.name}, and delete this arbiter`;
  if (flags.plan) return terminal.conclude(`This would ${work}.`, arbiter);
  for (const { customerId, customerName } of qnetds)
    await retire(session, arbiter, { id: customerId ?? '', name: customerName ?? '' }, flags.arbiterGone);
  await session.confirm(`Delete the arbiter ${arbiter.name}?`);
  await awaitJobs(session, { arbiterId: arbiter.id });
  await umpire.arbiters.delete(arbiter.id, { ifMatch: '*' });
  terminal.done(`Deleted the arbiter ${arbiter.name}. Umpire's SSH key stays in its authorized_keys.`, arbiter);
  return EXIT.yes;
};

/** For a customer's name, the usual suggestion would be to remove a cluster with a similar one. */
const findRemoved = (session: Session, name: string): Promise<Hit> =>
  findPreferring(session, name, ['cluster'], ['arbiter']).catch(async (thrown: unknown) => {
    if (!isStop(thrown, 'not_found')) throw thrown;
    const [customer] = exactHits((await session.umpire.search.find({ q: name, type: 'customer' })).items);
    if (!customer) throw thrown;
    const advice = `${oneLine(customer.name)} is a customer. To remove it: umpire remove --customer ${quoted(customer.name)}`;
    throw notFound(advice);
  });

const remove = async (session: Session, name: string | undefined, flags: RemoveFlags): Promise<ExitCode> => {
  if (name === undefined && flags.customer !== undefined) return removeCustomer(session, flags.customer, flags);
  // In other commands, --customer beside a name only says whose cluster is meant.
  if (name === undefined || flags.customer !== undefined)
    throw wrongUsage('Name one cluster or arbiter, or use --customer alone to remove a whole customer.');
  if (flags.erase) throw wrongUsage('--erase is only for --customer.');
  const hit = await findRemoved(session, name);
  return hit.type === 'arbiter'
    ? removeArbiter(session, hit, flags)
    : removeCluster(session, await session.umpire.clusters.get(hit.id), flags);
};

interface ForgetFlags {
  readonly plan?: boolean;
  readonly force?: boolean;
  readonly withClusters?: boolean;
}

const forget = async (session: Session, text: string, flags: ForgetFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { force, withClusters } = flags;
  const hit = await find(session, text, 'cluster', 'arbiter');
  const name = fullName(hit);
  if (withClusters && hit.type === 'cluster')
    throw wrongUsage(`--with-clusters is for arbiters. ${name} is a cluster.`);
  const request = async (dryRun: boolean): Promise<Removal> => {
    const answer = await (hit.type === 'cluster'
      ? umpire.clusters.forget(hit.id, { force, dryRun })
      : umpire.arbiters.forget(hit.id, { force, withClusters, dryRun }));
    if ('digest' in answer) throw new AwaitsApproval(answer);
    return answer;
  };
  const plan = await request(true);
  const clusters = hit.type === 'arbiter' ? ` with ${counted(plan.clusterIds.length, 'cluster')}` : '';
  const work = `${name}${clusters}, and revoke ${counted(plan.certificateIds.length, 'certificate')}`;
  if (flags.plan || !plan.allowed)
    return showRemoval(session, plan.allowed ? `This would forget ${work}.` : `${name}: Refused.`, plan);
  if (plan.findings.length > 0) terminal.say(findingsText(plan.findings));
  await session.confirm(`Forget ${work}? There is no way back.`);
  return terminal.conclude(`Forgot ${name}${clusters}.`, await request(false));
};

const erase = async (session: Session, text: string, flags: { arbiterGone?: boolean }): Promise<void> => {
  const { umpire, terminal } = session;
  const customer = await findLeavingCustomer(session, text);
  const name = oneLine(customer.name);
  const advice = `To remove them too: umpire remove --customer ${quoted(customer.name)} --erase`;
  await requireNoClusters(session, { ...customer, type: 'customer' }, advice);
  for (const arbiter of await Array.fromAsync(umpire.arbiters.all()))
    if (arbiter.instances.some(({ customerId, state }) => customerId === customer.id && state === 'prepared'))
      await retire(session, arbiter, customer, flags.arbiterGone);
  await session.confirm(`Erase ${name} with all its history? Only a backup can bring it back.`);
  const erasure = await umpire.customers.erase(customer.id, { name: customer.name });
  terminal.done(`Erased ${name}. ${KEPT_BY_ERASURE}`, erasure);
};

const REMOVE_DESCRIPTION = `For a cluster: takes its vote away if it has one, removes Umpire's SSH key and any tunnel from its nodes, and deletes its record.
For a customer: does that for all its clusters, stops its qnetds, and deletes it with its tokens, invitations, tunnels, keys and receivers.
For an arbiter without clusters: stops the qnetd of each customer, and deletes its record.
If it stops halfway, run it again.`;

export const addRemove = (program: Command): void => {
  withOffboardFlags(program.command('remove [name]'))
    .summary('remove a cluster, a customer or an empty arbiter')
    .description(REMOVE_DESCRIPTION)
    .addOption(
      new Option('--customer <name>', 'remove this customer with all its clusters').conflicts(['absent', 'keepKey']),
    )
    .option('--erase', "also erase the customer's history")
    .option('--offboard', 'with --yes: also if a cluster still has its vote')
    .option('--keep-key', "leave Umpire's SSH key and any tunnel on the nodes")
    .option('--plan', 'only show the plan')
    .action(action(remove));
  program
    .command('forget <name>')
    .summary('delete a cluster or an arbiter that no longer exists')
    .description(
      'Deletes the record of a cluster or an arbiter that no longer exists, and revokes its certificates. It does not log in to it. If it still exists, use "umpire remove".',
    )
    .option('--with-clusters', "also forget the arbiter's clusters")
    .option('--force', 'also if the vote is still in use; this can cost a cluster its quorum')
    .option('--plan', 'only show the plan')
    .action(action(forget));
  program
    .command('erase <customer>')
    .summary('erase a customer that has left, with its history')
    .description(
      'Stops the qnetd of a customer without clusters, and erases the customer with its history. The audit log is kept. If it is interrupted, run it again.',
    )
    .option('--arbiter-gone', 'the arbiter of its qnetd is dead for good')
    .action(action(erase));
};
