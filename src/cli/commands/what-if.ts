import type { Command } from 'commander';
import type { Guests, WhatIf } from '../../../client/umpire.ts';
import { action, several } from '../command.ts';
import { EXIT, Stop, wrongUsage, type ExitCode } from '../exit.ts';
import { findCluster, pathOf, quoted } from '../find.ts';
import { readGuestsNow } from '../read-guests.ts';
import type { Session } from '../session.ts';
import { unprotectedText } from '../terminal/guests.ts';
import { findingsText } from '../terminal/terminal.ts';
import { age, fullName, indented } from '../terminal/text.ts';
import { GUEST_EXITS } from './guests.ts';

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
