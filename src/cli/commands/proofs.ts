import type { Command } from 'commander';
import type { ArbiterTests } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { find, quoted } from '../find.ts';
import type { Session } from '../session.ts';
import { age } from '../terminal/text.ts';

const summaryOf = ({ passedCount, total, lastPassedAt }: ArbiterTests['proofs'], arbiter: string): string => {
  if (total === 0)
    return `${arbiter} has not been tested yet. That happens every night, or now with: umpire test-arbiter ${quoted(arbiter)} --customer NAME`;
  const last = lastPassedAt === null ? '' : `, the last ${age(lastPassedAt)} ago`;
  return `${passedCount} of ${total} proofs passed in 365 days${last}.`;
};

const standbyText = ({ name, ready, neededBy }: NonNullable<ArbiterTests['standby']>): string => {
  const clusters = neededBy.map(({ clusterName }) => clusterName).join(', ');
  return `The standby ${name} is ${ready ? 'ready' : 'not ready'}.${clusters && ` These clusters still need it: ${clusters}`}`;
};

const list = async (session: Session, name: string, { limit }: { limit: number }): Promise<void> => {
  const { umpire, terminal } = session;
  const { id, name: arbiter } = await find(session, name, 'arbiter');
  const [{ proofs, standby }, { instances }, page] = await Promise.all([
    umpire.arbiters.tests(id),
    umpire.arbiters.get(id),
    umpire.arbiters.proofs(id, { limit }),
  ]);
  terminal.say(summaryOf(proofs, arbiter));
  if (standby) terminal.say(standbyText(standby));
  if (page.items.length === 0 && terminal.format === 'text') return;
  const qnetds = new Map(instances.map((qnetd) => [qnetd.id, qnetd]));
  terminal.show({
    json: { ...page, summary: proofs },
    rows: page.items,
    columns: {
      outcome: ({ outcome }) => outcome,
      host: ({ kind }) => (kind === 'sync-standby' ? 'standby' : 'arbiter'),
      port: ({ instanceId }) => qnetds.get(instanceId)?.port,
      started: ({ at }) => at,
      cause: ({ cause }) => cause,
      customer: ({ instanceId }) => qnetds.get(instanceId)?.customerName,
    },
    forPeople: { started: ({ at }) => `${age(at)} ago` },
  });
};

export const addProofs = (program: Command): void => {
  program
    .command('proofs <arbiter>')
    .description('the nightly tests of an arbiter, and whether its standby is ready')
    .option('--limit <count>', 'how many', Number, 20)
    .action(action(list));
};
