import type { Command } from 'commander';
import type { Cluster, ClusterGuests, Guests, GuestTally, WhatIf } from '../../../client/umpire.ts';
import { action, several } from '../command.ts';
import { EXIT, Stop, wrongUsage, type ExitCode } from '../exit.ts';
import { findCluster, idOf, pathOf, quoted } from '../find.ts';
import { readGuestsNow } from '../requests.ts';
import type { Session } from '../session.ts';
import { GUEST_COLUMNS, recoveriesText, unprotectedText } from '../terminal/guests.ts';
import { findingsText, table, type Columns } from '../terminal/terminal.ts';
import { age, fullName, indented } from '../terminal/text.ts';

interface GuestFlags extends Partial<Record<Mark, string[]>> {
  readonly customer?: string;
}

const GUEST_EXITS: Readonly<Record<GuestTally['verdict'], ExitCode>> = {
  protected: EXIT.yes,
  exposed: EXIT.no,
  unknown: EXIT.unknown,
  not_applicable: EXIT.unknown,
};

const FLEET_COLUMNS: Columns<ClusterGuests> = {
  customer: ({ customerName }) => customerName,
  name: ({ clusterName }) => clusterName,
  'would keep quorum': ({ keepsQuorum }) => (keepsQuorum === null ? 'unknown' : keepsQuorum ? 'yes' : 'no'),
  guests: ({ headline }) => headline,
};

const showFleet = async (session: Session, customer: string | undefined): Promise<ExitCode> => {
  const customerId = await idOf(session, customer, 'customer');
  const rows = await Array.fromAsync(session.umpire.fleet.allGuests({ customerId, limit: 500 }));
  const none = 'No onboarded Proxmox VE cluster has a guest that would not restart.';
  session.terminal.list(rows, { columns: FLEET_COLUMNS, none });
  return GUEST_EXITS[rows[0]?.verdict ?? 'protected'];
};

/** Each flag with its request, and what is said afterwards. Only a confirmation can be refused, so it comes first. */
const MARKS = [
  ['confirm', 'confirm', 'Confirmed until their disks or devices change'],
  ['unconfirm', 'unconfirm', 'No longer confirmed'],
  ['notNeeded', 'markNotNeeded', 'No longer counted'],
  ['needed', 'markNeeded', 'Counted again'],
] as const;
type Mark = (typeof MARKS)[number][0];

/** Finds all guests before it marks one, so that a slip changes nothing. */
const mark = async ({ umpire, terminal }: Session, cluster: Cluster, flags: GuestFlags) => {
  const { guests } = await umpire.guests.get(cluster, { refresh: 'true' });
  const idOfGuest = (text: string): number => {
    const id = /^(?:(?:vm|ct)[: ]?)?(\d+)$/i.exec(text)?.[1];
    const named = guests.filter((one) => (id ? String(one.id) === id : one.name?.toLowerCase() === text.toLowerCase()));
    const [guest, other] = named;
    if (guest && !other) return guest.id;
    throw wrongUsage(
      guest ? `Several guests are called ${text}. Give the id.` : `${cluster.name} has no guest ${text} that runs.`,
    );
  };
  const idsOf = (flag: Mark): number[] => (flags[flag] ?? []).map(idOfGuest);
  const isInBoth = (one: Mark, other: Mark): boolean => idsOf(one).some((id) => idsOf(other).includes(id));
  if (MARKS.flatMap(([flag]) => idsOf(flag)).length === 0) throw wrongUsage('Give the ids or names of the guests.');
  if (isInBoth('notNeeded', 'needed')) throw wrongUsage('A guest cannot be both needed and not needed.');
  if (isInBoth('confirm', 'unconfirm')) throw wrongUsage('A guest cannot be both confirmed and not confirmed.');
  for (const [flag, method, done] of MARKS) {
    for (const id of idsOf(flag)) await umpire.guests[method](cluster, String(id));
    if (flags[flag]?.length) terminal.say(`${done}: ${idsOf(flag).join(', ')}.`);
  }
};

const showCluster = async (session: Session, cluster: Cluster): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const answer = await umpire.guests.get(cluster, { refresh: 'true' });
  const recoveries = recoveriesText(answer.recoveries);
  const text = [
    ...(recoveries.length > 0 ? [`Since the failure of a node:\n${indented(recoveries.join('\n'))}`] : []),
    `${fullName(cluster)}: ${answer.headline}`,
    ...(answer.guests.length > 0 && !answer.isNodeDown ? [table(answer.guests, GUEST_COLUMNS)] : []),
    ...unprotectedText(answer),
  ];
  const nameOf = ({ id }: { id: number }): string => String(id);
  terminal.show({ json: answer, rows: answer.guests, columns: GUEST_COLUMNS, nameOf, text: text.join('\n\n') });
  return GUEST_EXITS[answer.verdict];
};

const guests = async (session: Session, name: string | undefined, flags: GuestFlags): Promise<ExitCode> => {
  const isMarking = MARKS.some(([flag]) => flags[flag]);
  if (name === undefined && isMarking) throw wrongUsage('Name the cluster of the guests.');
  if (name === undefined) return showFleet(session, flags.customer);
  if (flags.customer !== undefined) throw wrongUsage('Give either a cluster or --customer.');
  const cluster = await findCluster(session, name);
  if (isMarking) await mark(session, cluster, flags);
  const exitCode = await showCluster(session, cluster);
  return isMarking ? EXIT.yes : exitCode;
};

export const addGuests = (program: Command): void => {
  program
    .command('guests [cluster]')
    .summary('whether the guests would restart after the failure of a node')
    .description(
      'Says for each guest of a Proxmox VE cluster whether it would restart, and if not, why. Without a cluster, lists those with guests that would not. Exits with 1 if a guest is not protected, and with 3 if that is unknown.',
    )
    .option('--customer <name>', 'only the clusters of this customer')
    .option('--not-needed <guests>', 'stop counting these guests, by id or name: 105,test', several)
    .option('--needed <guests>', 'count them again', several)
    .option('--confirm <guests>', 'say that these restart, where Umpire cannot tell and you have tried it', several)
    .option('--unconfirm <guests>', 'take that back', several)
    .action(action(guests));
};

interface WhatIfFlags {
  readonly down?: string[];
  readonly split?: string;
  readonly healthy?: boolean;
  readonly guests?: boolean;
}

const WHAT_IF_EXITS: Readonly<Record<WhatIf['verdict'], ExitCode>> = {
  'keeps-quorum': EXIT.yes,
  partly: EXIT.no,
  'loses-quorum': EXIT.no,
  unknown: EXIT.unknown,
};

const headlineOf = ({ verdict, from, outcomes }: WhatIf, name: string, nameOf: (id: number) => string): string => {
  if (verdict === 'unknown') return `It is unknown whether ${name} would keep quorum.`;
  const subject = from === 'healthy' ? `If it were healthy: ${name}` : name;
  if (verdict === 'loses-quorum') return `${subject} loses quorum.`;
  const nodes = (quorate: boolean): string =>
    outcomes
      .filter((outcome) => outcome.quorate === quorate)
      .map(({ nodeId }) => nameOf(nodeId))
      .join(', ');
  return verdict === 'partly'
    ? `${subject} loses quorum on ${nodes(false)}, and keeps it only on ${nodes(true)}.`
    : `${subject} keeps quorum on ${nodes(true)}.`;
};

const guestsText = (answer: Guests, isAsked = false): string => {
  if (answer.verdict === 'not_applicable' && !isAsked) return '';
  const copies = answer.guests.flatMap(({ isProtected, copyAt }) => (isProtected && copyAt ? [copyAt] : []));
  const [oldest] = copies.toSorted();
  const replicas = oldest
    ? [`${copies.length} would start from a replica, with data that is up to ${age(oldest)} old.`]
    : [];
  return [answer.headline, ...[...replicas, ...unprotectedText(answer)].map((text) => indented(text))].join('\n');
};

const whatIf = async (
  session: Session,
  name: string,
  { down = [], split, healthy, guests: countsGuests }: WhatIfFlags,
): Promise<ExitCode> => {
  if (countsGuests && down.length === 0 && split === undefined)
    throw wrongUsage('Name a failure with --down or --split. "umpire guests" answers for the loss of any node.');
  const cluster = await findCluster(session, name);
  const isArbiter = (text: string): boolean =>
    ['arbiter', cluster.arbiterName?.toLowerCase()].includes(text.toLowerCase());
  const failing = down.filter((text) => !isArbiter(text));
  if ((failing.length > 0 || split) && cluster.nodes.some(({ nodeId }) => nodeId === null))
    throw new Stop(
      EXIT.unknown,
      'node_ids_unknown',
      `${cluster.name} is not onboarded. "umpire onboard --plan" says what it would survive.`,
    );
  await readGuestsNow(session, cluster);
  const answer = await session.umpire.votes.whatIf(cluster, {
    from: healthy ? 'healthy' : 'now',
    refresh: healthy ? 'false' : 'true',
    down: failing.join(),
    arbiter: down.some(isArbiter) ? 'down' : 'up',
    partitions: split
      ?.split(/[|/]/)
      .map((side) => several(side).join())
      .join('|'),
  });
  const nameOf = (id: number): string => cluster.nodes.find(({ nodeId }) => nodeId === id)?.name ?? `node ${id}`;
  const lines = [
    headlineOf(answer, fullName(cluster), nameOf),
    ...answer.reasons.map(({ text }) => `  ${text}`),
    answer.asOf && `  The oldest reading behind this answer is ${age(answer.asOf)} old.`,
    findingsText(answer.findings ?? []),
    guestsText(answer.guests, countsGuests),
    answer.verdict === 'unknown' && `To see what is missing: umpire vote ${quoted(pathOf(cluster))}`,
  ];
  session.terminal.show({
    json: answer,
    rows: answer.outcomes,
    columns: {
      name: ({ nodeId }) => nameOf(nodeId),
      votes: ({ votes }) => votes,
      quorate: ({ quorate }) => (quorate ? 'yes' : 'no'),
    },
    text: lines.filter(Boolean).join('\n'),
  });
  const exits = [WHAT_IF_EXITS[answer.verdict], ...(countsGuests ? [GUEST_EXITS[answer.guests.verdict]] : [])];
  return [EXIT.no, EXIT.unknown].find((code) => exits.includes(code)) ?? EXIT.yes;
};

export const addWhatIf = (program: Command): void => {
  program
    .command('what-if <cluster>')
    .summary('what a failure would do')
    .description(
      'Says which nodes would keep quorum, and why, starting from the cluster as it is now. A node that is shutting down counts as down. On Proxmox VE, also lists the guests that would not restart. Exits with 1 if it would lose quorum, even in part, and with 3 if that is unknown.',
    )
    .option('--down <hosts>', 'the nodes that fail, or "arbiter": pve-1,arbiter', several)
    .option('--split <sides>', 'the sides of a broken network: pve-1,pve-2/pve-3')
    .option('--healthy', 'start from a healthy cluster instead')
    .option('--guests', 'let the exit code count the guests too')
    .action(action(whatIf));
};
