import type { Command } from 'commander';
import { action } from '../command.ts';
import { findToShow } from '../find.ts';
import type { Session } from '../session.ts';
import { addressForPeople, forwardingLine, isLoopback } from '../sign-in/address-for-people.ts';
import { openBrowser } from '../sign-in/open-browser.ts';
import { ownName } from '../sign-in/own-name.ts';

const open = async (session: Session, name: string | undefined): Promise<void> => {
  const { umpire, terminal, target } = session;
  const hit = name === undefined ? null : await findToShow(session, name);
  const address = addressForPeople(target.url, await umpire.me.get());
  const url = `${address}/${hit ? `${hit.type}s/${hit.id}` : ''}`;
  // Scripts put this address into tickets, where it must not sign anybody in.
  if (hit && !process.stdout.isTTY) return terminal.done(url, { url });
  const { code, expiresAt } = await umpire.me.createLink();
  const link = `${url}#link=${code}`;
  terminal.done(link, { url, link, expiresAt });
  if (terminal.format !== 'text') return;
  terminal.say('This link signs you in. It works once, within ten minutes.');
  if (isLoopback(address))
    terminal.say(
      `If your browser is on another machine, first run this there, and leave it running:\n  ${forwardingLine(address, ownName())}`,
    );
  if (process.stdout.isTTY) openBrowser(link);
};

export const addOpen = (program: Command): void => {
  program
    .command('open [name]')
    .summary('sign in to the dashboard')
    .description(
      'Prints a link that signs you in, and opens it in your browser. With a name, it leads to the page of that cluster, arbiter or ' +
        'customer. With a name and in a pipe, it prints only the address of that page.',
    )
    .action(action(open));
};
