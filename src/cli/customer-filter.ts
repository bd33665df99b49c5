import type { Command } from 'commander';
import { idOf } from './find.ts';
import type { Session } from './session.ts';

/** Gives a command that lists things its `--customer`. */
export const withCustomerFilter = (command: Command): Command =>
  command.option('--customer <name>', 'only of this customer').hook('preSubcommand', (_, subcommand) => {
    // Commander gives the option to this command even if it follows a subcommand, which must neither lose nor ignore it.
    const { customer } = command.opts<{ customer?: string }>();
    if (customer === undefined) return;
    if (!subcommand.options.some(({ long }) => long === '--customer'))
      subcommand.error("error: unknown option '--customer'");
    subcommand.setOptionValue('customer', customer);
  });

/** @param name the customer that an argument names instead */
export const customerFilter = async (session: Session, name = session.flags.customer) => ({
  customerId: await idOf(session, name, 'customer'),
});
