import type { Command } from 'commander';
import type { Cluster, Hit } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { find, findPreferring } from '../find.ts';
import type { Session } from '../session.ts';
import { fullName, oneLine } from '../terminal/text.ts';

/** Names match in any case, but "acme" must not rename the customer ACME if a cluster is spelled exactly like that. */
const findRenamed = async (session: Session, text: string): Promise<Hit> => {
  const hit = await findPreferring(session, text, ['arbiter', 'customer'], ['cluster']);
  if (hit.name === text) return hit;
  const { items } = await session.umpire.search.find({ q: text, type: 'cluster' });
  return items.some(({ name }) => name === text) ? find(session, text, 'cluster') : hit;
};

const rename = async (session: Session, text: string, name: string): Promise<void> => {
  const hit = await findRenamed(session, text);
  const renamed = await session.umpire[`${hit.type}s`].update(hit.id, { name }, { ifMatch: '*' });
  const warnings = renamed.findings.map(({ message }) => message);
  for (const warning of warnings) session.terminal.say(warning);
  session.terminal.done(`The ${hit.type} ${oneLine(hit.name)} is now called ${renamed.name}.`, renamed);
};

export const addRename = (program: Command): void => {
  program
    .command('rename <name> <new-name>')
    .summary('rename an arbiter or a customer')
    .description(
      'Renames an arbiter or a customer, and changes no host. A cluster has the name in its corosync.conf: its record can be corrected only while it has no vote.',
    )
    .addHelpText('after', '\nExample:\n  umpire rename 192.0.2.2 arbiter-1')
    .action(action(rename));
};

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

const voteAddress = async (session: Session, name: string, wanted: string | undefined): Promise<void> => {
  const { umpire, terminal } = session;
  const before = await umpire.arbiters.get((await find(session, name, 'arbiter')).id);
  if (wanted === undefined) return terminal.done(before.voteAddress ?? before.address, before);
  const after = await umpire.arbiters.update(before, { voteAddress: wanted === before.address ? null : wanted });
  for (const { message } of after.findings) terminal.say(message);
  terminal.done(`The vote address of ${after.name} is ${after.voteAddress ?? after.address}.`, after);
};

export const addVoteAddress = (program: Command): void => {
  program
    .command('vote-address <arbiter> [address]')
    .description('show or change the address that nodes dial for their vote')
    .action(action(voteAddress));
};
