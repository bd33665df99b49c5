import type { Command } from 'commander';
import type { RebootLock } from '../../../client/umpire.ts';
import { tokenLabel } from '../../kernel/bearer.ts';
import { action } from '../command.ts';
import { EXIT, Stop } from '../exit.ts';
import { customerFilter, find, idOf, pathOf, quoted, withCustomerFilter } from '../find.ts';
import { localTime } from '../parse-time.ts';
import { claimCluster, heldLocks, ownerOption } from '../patch/own-locks.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { fullName, indented } from '../terminal/text.ts';

const clusterOf = ({ clusterId, clusterName, customerName }: RebootLock) => ({
  name: clusterName ?? clusterId,
  customerName,
});

const ownerOf = ({ owner, tokenName }: RebootLock): string =>
  [owner, tokenLabel(tokenName)].filter(Boolean).join(', ') || 'the provider';

const textOf = (lock: RebootLock): string =>
  [
    `${fullName(clusterOf(lock))}: the lock of ${lock.nodeName} is ${lock.state}.`,
    indented(`Taken ${localTime(lock.createdAt)} by ${ownerOf(lock)}. Due ${localTime(lock.dueAt)}.`),
    indented(findingsText(lock.findings)),
  ]
    .join('\n')
    .trimEnd();

export const lockLine = (lock: RebootLock): string =>
  `Reboot lock: ${lock.nodeName} of ${pathOf(clusterOf(lock))} is ${lock.state}, held by ${ownerOf(lock)}. See "umpire locks".`;

const list = async (session: Session, name: string | undefined): Promise<void> => {
  const clusterId = await idOf(session, name, 'cluster');
  const items = await heldLocks(session, { clusterId, ...(await customerFilter(session)) });
  session.terminal.list(items, {
    columns: {
      name: (lock) => pathOf(clusterOf(lock)),
      node: ({ nodeName }) => nodeName,
      state: ({ state }) => state,
      owner: ownerOf,
      due: ({ dueAt }) => dueAt,
      findings: ({ findings }) => findings.map(({ code }) => code).join(' '),
    },
    text: items.map(textOf).join('\n') || undefined,
    none: 'No reboot lock is held.',
  });
};

const lockOf = async (session: Session, name: string): Promise<RebootLock> => {
  const cluster = await find(session, name, 'cluster');
  const [lock] = await heldLocks(session, { clusterId: cluster.id });
  if (!lock) throw new Stop(EXIT.no, 'no_lock', `${fullName(cluster)} has no reboot lock, so there is nothing to do.`);
  return lock;
};

const release = async (session: Session, name: string, { owner, reboot }: { owner: string; reboot: boolean }) => {
  const lock = await lockOf(session, name);
  // A command that is still running could reboot the node after its guests have returned.
  await using _claim = await claimCluster(lock.clusterId);
  const after = await session.umpire.rebootLocks.release(lock, { owner, rebooted: reboot && lock.reboots });
  const once = after.reboots && after.grantedAt !== null ? 'has rebooted and is back' : 'is ready';
  const lines = [
    `The lock ends once ${lock.nodeName} ${once}. To follow that: umpire locks ${quoted(pathOf(clusterOf(lock)))}`,
    ...(after.reboots ? [] : ['"umpire patch --no-reboot" then skips this node, unless you add --again.']),
  ];
  session.terminal.done(lines.join('\n'), after);
};

const breakLock = async (session: Session, name: string): Promise<void> => {
  const lock = await lockOf(session, name);
  const consequence = `Breaking it stops no command of its owner. If ${lock.nodeName} still reboots while another node is patched, the cluster stops. Umpire will not bring its guests back, or end its maintenance mode.`;
  session.terminal.say(`${textOf(lock)}\n${consequence}`);
  await session.confirm('Break the lock?');
  const after = await session.umpire.rebootLocks.break(lock);
  const guests = (verb: string, all: RebootLock['moved']): string[] =>
    all.length > 0 ? [`Guests to ${verb}: ${all.map(({ id }) => id).join(', ')}`] : [];
  const left = [findingsText(after.findings), ...guests('move back', after.moved), ...guests('start', after.stopped)];
  session.terminal.done(['The lock has ended.', ...left].join('\n').trimEnd(), after);
};

export const addLocks = (program: Command): void => {
  const locks = withCustomerFilter(program.command('locks [cluster]'))
    .description('list the reboot locks that are held, and what they wait for')
    .action(action(list));
  locks
    .command('release <cluster>')
    .description('ask for the release of your own lock; Umpire waits for the node, and brings its guests back')
    .option('--no-reboot', 'the node was not rebooted, and will not be')
    .addOption(ownerOption())
    .action(action(release));
  locks
    .command('break <cluster>')
    .description('end anybody’s lock at once, without evidence that its node is back')
    .action(action(breakLock));
};
