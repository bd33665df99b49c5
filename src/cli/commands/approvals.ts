import type { Command } from 'commander';
import type { Approval, NewCampaign, NewJob, Plan, Waves } from '../../../client/umpire.ts';
import { nameWithSubject } from '../../kernel/actor.ts';
import { tokenLabel } from '../../kernel/bearer.ts';
import { folded } from '../../kernel/folded.ts';
import { action } from '../command.ts';
import { ambiguous, EXIT, notFound, Stop } from '../exit.ts';
import { customerFilter, pathOf, withCustomerFilter } from '../find.ts';
import { planDetails, planSummary, wavesText } from '../jobs/plans.ts';
import { canOfferWindow, neededWindow, needsIn, offerAwaitedWindow, planInWindow } from '../permits/offer-window.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { age, fullName, oneLine } from '../terminal/text.ts';

const askerOf = ({ askedBy: { userName, subject, tokenName } }: Approval): string =>
  subject ? nameWithSubject(subject, userName) : tokenLabel(tokenName ?? 'somebody');
const subjectOf = ({ subject: name, customerName }: Approval) => ({ name, customerName });

const awaiting = ({ umpire }: Session, whose = {}): Promise<Approval[]> =>
  Array.fromAsync(umpire.approvals.all({ ...whose, state: 'awaiting' }));

export const approvalLine = (approval: Approval): string =>
  oneLine(
    `${askerOf(approval)} is waiting for approval: ${approval.kind} ${fullName(subjectOf(approval))}. To decide: umpire approve ${approval.id}`,
  );

/** By its subject, `customer/subject` or its id. */
const named = async (session: Session, text: string): Promise<Approval> => {
  const all = await awaiting(session);
  const exact = all.filter((one) => [one.id, one.subject, pathOf(subjectOf(one))].map(folded).includes(folded(text)));
  const fitting =
    exact.length > 0 || session.flags.yes
      ? exact
      : all.filter(({ subject }) => folded(subject).startsWith(folded(text)));
  if (fitting.length === 1 && fitting[0]) return fitting[0];
  if (fitting.length === 0) throw notFound(`Nothing called "${text}" waits for approval.`);
  const choices = fitting.map((one) => `${one.kind} ${pathOf(subjectOf(one))}  ${one.id}`);
  throw ambiguous(`"${text}" fits several:`, choices);
};

const EFFECTS: Readonly<Record<Approval['kind'], string>> = {
  offboard: 'The cluster loses its external vote.',
  'retire-instance': 'The qnetd is stopped and removed.',
  'trust-ca': 'The arbiter accepts the certificates of another CA.',
  'distrust-ca': 'The arbiter no longer accepts the certificates of a CA.',
  rotation: 'These clusters get new certificates.',
  'ca-rollover': 'These clusters get certificates from a new CA.',
  move: 'These clusters move to another arbiter.',
  restriction: 'The restriction of Umpire’s key changes on these clusters.',
  forget: 'Umpire deletes its records of it, and changes no host. That cannot be undone.',
  'waive-approvals': 'From then on, changes for this customer no longer need a second person.',
};

/** Only a job has steps, and only a campaign has waves. */
const planText = (approval: Approval): string => {
  const plan = approval.plan as Plan & Waves;
  if ('changes' in approval.plan) return `${planSummary(fullName(subjectOf(approval)), plan)}\n\n${planDetails(plan)}`;
  const details = 'waves' in approval.plan ? wavesText(plan) : findingsText(plan.findings ?? []);
  return `${EFFECTS[approval.kind]}\n${details}`.trimEnd();
};

/** The requester's window may have ended. A campaign would wait for the next one, but a job would be refused for good. */
const ensureWindow = async (session: Session, { kind, request }: Approval): Promise<void> => {
  const { jobs, campaigns } = session.umpire;
  const again = { ...request, confirmed: undefined, dryRun: true };
  if (kind === 'offboard') {
    const { findings } = await planInWindow(session, () => jobs.plan(again as NewJob));
    if (neededWindow(findings)) throw new Stop(EXIT.no, 'refused', findingsText(findings), findings);
  } else if ((kind === 'move' || kind === 'restriction') && canOfferWindow(session)) {
    const { findings = [] } = (await campaigns.create(again as NewCampaign)) as Waves;
    await offerAwaitedWindow(session, findings.flatMap(needsIn));
  }
};

const list = async (session: Session): Promise<void> => {
  const items = await awaiting(session, await customerFilter(session));
  session.terminal.list(items, {
    columns: {
      kind: ({ kind }) => kind,
      name: ({ subject }) => subject,
      customer: ({ customerName }) => customerName,
      by: askerOf,
      age: ({ askedAt }) => age(askedAt),
    },
    none: 'Nothing waits for approval.',
  });
};

const approve = async (session: Session, name: string): Promise<void> => {
  const approval = await session.umpire.approvals.get((await named(session, name)).id);
  session.terminal.say(
    `${askerOf(approval)} asks for: ${approval.kind} ${fullName(subjectOf(approval))}\n${planText(approval)}`,
  );
  const { obstacle } = approval;
  if (obstacle) throw new Stop(EXIT.no, obstacle.code, findingsText([obstacle]), [obstacle]);
  await session.confirm('Approve it?');
  await ensureWindow(session, approval);
  session.terminal.done('Approved. It has begun.', await session.umpire.approvals.approve(approval));
};

const reject = async (session: Session, name: string, words: string[]): Promise<void> => {
  const approval = await session.umpire.approvals.reject(await named(session, name), { reason: words.join(' ') });
  session.terminal.done(`Rejected: ${approval.kind} ${fullName(subjectOf(approval))}`, approval);
};

export const addApprovals = (program: Command): void => {
  withCustomerFilter(program.command('approvals')).description('what waits for a second person').action(action(list));
  program.command('approve <name>').description('see its plan, and approve it').action(action(approve));
  program.command('reject <name> <reason...>').description('reject it').action(action(reject));
};
