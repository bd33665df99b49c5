import type { Command } from 'commander';
import { action } from '../command.ts';
import { find } from '../find.ts';
import type { Session } from '../session.ts';
import { age } from '../terminal/text.ts';

const list = async (session: Session, name: string, { limit }: { limit: number }): Promise<void> => {
  const { umpire, terminal } = session;
  const { id } = await find(session, name, 'arbiter');
  const [{ proofs, instances }, page] = await Promise.all([
    umpire.arbiters.tests(id),
    umpire.arbiters.proofs(id, { limit }),
  ]);
  const last = proofs.lastPassedAt === null ? '' : `, the last ${age(proofs.lastPassedAt)} ago`;
  terminal.say(`${proofs.passedCount} of ${proofs.total} proofs passed in 365 days${last}.`);
  const ports = new Map(instances.map((instance) => [instance.id, instance.port]));
  terminal.show({
    json: { ...page, summary: proofs },
    rows: page.items,
    columns: {
      outcome: ({ outcome }) => outcome,
      host: ({ kind }) => (kind === 'sync-standby' ? 'standby' : 'arbiter'),
      port: ({ instanceId }) => ports.get(instanceId),
      started: ({ at }) => (terminal.format === 'csv' ? at : `${age(at)} ago`),
      cause: ({ cause }) => cause,
    },
  });
};

export const addProofs = (program: Command): void => {
  program
    .command('proofs <arbiter>')
    .description('the latest nightly proofs, and how many passed in a year')
    .option('--limit <count>', 'how many', Number, 20)
    .action(action(list));
};
