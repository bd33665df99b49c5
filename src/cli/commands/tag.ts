import type { Command } from 'commander';
import type { Cluster } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { find } from '../find.ts';
import type { Session } from '../session.ts';
import { fullName } from '../terminal/text.ts';

const changeTag = async (session: Session, tag: string, names: string[], { remove }: { remove?: boolean }) => {
  const { clusters } = session.umpire;
  // All names first, so that a slip in one changes nothing.
  const hits = await Array.fromAsync(names, (name) => find(session, name, 'cluster'));
  const items: Cluster[] = [];
  for (const { id } of hits) {
    const cluster = await clusters.get(id);
    const others = cluster.tags.filter((other) => other !== tag.toLowerCase());
    items.push(await clusters.update(cluster, { tags: remove ? others : [...others, tag] }));
  }
  const lines = items.map((cluster) => `${fullName(cluster)}: ${cluster.tags.join(' ') || 'no tags'}`);
  session.terminal.done(lines.join('\n'), { items });
};

export const addTag = (program: Command): void => {
  program
    .command('tag <tag> <clusters...>')
    .summary('tag clusters, to select them in lists and campaigns')
    .description('Gives clusters a tag, which "clusters" and "campaign" take as --tag. Customers cannot see it.')
    .option('--remove', 'take the tag away')
    .addHelpText('after', '\nExample:\n  umpire tag ring-1 acme-pve hansen-pve')
    .action(action(changeTag));
};
