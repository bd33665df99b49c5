import type { Command } from 'commander';
import type { Hit } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { find, findPreferring } from '../find.ts';
import type { Session } from '../session.ts';
import { oneLine } from '../terminal/text.ts';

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
