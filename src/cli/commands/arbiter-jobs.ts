import { Option, type Command } from 'commander';
import type { ArbiterTests, NewJob } from '../../../client/umpire.ts';
import { action, several } from '../command.ts';
import { find, idOf, quoted } from '../find.ts';
import { jobCommand, runJob, simpleJob, withQnetdFlag, type JobFlags } from '../jobs/run-job.ts';
import type { Session } from '../session.ts';
import { age, fullName } from '../terminal/text.ts';

interface FirewallFlags extends JobFlags {
  readonly customer?: string;
  readonly admit?: string[];
  readonly admitOnly?: string[];
  readonly off?: boolean;
}

const firewall = async (session: Session, name: string, flags: FirewallFlags) => {
  const arbiter = await find(session, name, 'arbiter');
  const options = {
    customerId: await idOf(session, flags.customer, 'customer'),
    on: flags.off ? false : undefined,
    admit: flags.admitOnly,
    alsoAdmit: flags.admit,
  };
  return runJob(session, fullName(arbiter), { kind: 'firewall', arbiterId: arbiter.id, options }, flags);
};

interface RedirectFlags extends JobFlags {
  readonly customer: string;
  readonly from?: string[];
  readonly port?: number;
  readonly off?: boolean;
}

const redirect = async (session: Session, name: string, flags: RedirectFlags) => {
  const arbiter = await find(session, name, 'arbiter');
  const options = {
    customerId: (await find(session, flags.customer, 'customer')).id,
    on: flags.off ? false : undefined,
    port: flags.port,
    sources: flags.from,
  };
  return runJob(session, fullName(arbiter), { kind: 'redirect', arbiterId: arbiter.id, options }, flags);
};

export const retirement = (arbiterId: string, customerId: string, arbiterGone: boolean | undefined): NewJob => ({
  kind: 'retire-instance',
  arbiterId,
  options: { customerId, arbiterGone },
});

const retire = async (
  session: Session,
  name: string,
  flags: JobFlags & { customer: string; arbiterGone?: boolean },
) => {
  const arbiter = await find(session, name, 'arbiter');
  const customer = await find(session, flags.customer, 'customer');
  return runJob(session, fullName(arbiter), retirement(arbiter.id, customer.id, flags.arbiterGone), flags);
};

export const addArbiterJobs = (program: Command): void => {
  withQnetdFlag(jobCommand(program, 'prepare <arbiter>', 'start a qnetd on an arbiter')).action(
    simpleJob('prepare-arbiter', 'arbiter'),
  );
  withQnetdFlag(jobCommand(program, 'test-arbiter <arbiter>', 'test a qnetd with a stand-in cluster')).action(
    simpleJob('prove-arbiter', 'arbiter'),
  );
  withQnetdFlag(
    jobCommand(program, 'test-standby <arbiter>', "update and test a qnetd's copy on the arbiter's standby"),
  ).action(simpleJob('sync-standby', 'arbiter'));
  withQnetdFlag(
    jobCommand(program, 'firewall <arbiter>', "close a qnetd's port to all but its nodes, or open it again"),
  )
    .option('--admit <addresses>', 'fixed addresses or CIDR ranges to admit as well', several)
    .option('--admit-only <addresses>', 'the same, but instead of those admitted earlier', several)
    .addOption(new Option('--off', 'remove the firewall').conflicts(['admit', 'admitOnly']))
    .action(action(firewall));
  jobCommand(program, 'redirect <arbiter>', "let a customer's nodes reach their qnetd on port 443")
    .requiredOption('--customer <name>', 'whose qnetd is meant')
    .option('--from <addresses>', "the fixed addresses or CIDR ranges of the customer's sites", several)
    .option('--port <port>', 'a port from 1 to 1023, instead of 443', Number)
    .addOption(new Option('--off', "go back to the qnetd's own port").conflicts(['from', 'port']))
    .action(action(redirect));
  jobCommand(program, 'retire <arbiter>', 'stop the qnetd of a customer that has no clusters there, and delete its key')
    .requiredOption('--customer <name>', 'whose qnetd is meant')
    .option('--arbiter-gone', 'the arbiter is dead for good')
    .action(action(retire));
};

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

const listProofs = async (session: Session, name: string, { limit }: { limit: number }): Promise<void> => {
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
    .action(action(listProofs));
};
