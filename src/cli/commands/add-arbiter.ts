import type { Command } from 'commander';
import { action } from '../command.ts';
import { EXIT, Stop } from '../exit.ts';
import { idOf } from '../find.ts';
import { hostLabel, type HostLogin } from '../hosts/login.ts';
import { Trust, type TrustFlags } from '../hosts/trust.ts';
import { NewRecords } from '../onboarding/new-records.ts';
import { Records } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import { through } from './jump-hosts.ts';
import { loginOf, withTrustFlags } from './onboard.ts';

export interface ArbiterFlags extends TrustFlags {
  readonly name?: string;
  readonly voteAddress?: string;
  readonly shared?: boolean;
  readonly standbyFor?: string;
  readonly via?: string;
}

export const withArbiterFlags = (command: Command): Command =>
  withTrustFlags(command)
    .option('--vote-address <address>', 'what nodes dial, if that is not this address')
    .option('--name <name>', 'by default the address that nodes dial')
    .option('--shared', 'one qnetd for all customers, instead of one for each')
    .option('--standby-for <arbiter>', 'keep it ready to replace that arbiter')
    .option('--via <jump host>', 'reach it through this jump host');

export const arbiterLoginOf = async (session: Session, text: string, { via }: ArbiterFlags): Promise<HostLogin> =>
  via === undefined ? loginOf(text) : through(session, via, null, loginOf(text));

const addArbiter = async (session: Session, text: string, flags: ArbiterFlags): Promise<void> => {
  const login = await arbiterLoginOf(session, text, flags);
  const trust = new Trust(session, flags);
  const records = await Records.of(session.umpire);
  const twin = records.arbiterAt(login);
  if (twin) throw new Stop(EXIT.no, 'host_taken', `${login.address} is already the arbiter "${twin.name}".`);
  const standbyFor = await idOf(session, flags.standbyFor, 'arbiter');
  const host = await trust.reach(login);
  if (!(await trust.confirm([host]))) await session.confirm(`Add Umpire's SSH key to ${host.user}@${hostLabel(host)}?`);
  const newRecords = new NewRecords(session, records, trust);
  const arbiter = await newRecords
    .arbiter(host, {
      name: flags.name ?? flags.voteAddress,
      voteAddress: flags.voteAddress,
      isolation: flags.shared ? 'shared' : undefined,
      standbyFor,
    })
    .finally(() => trust.takeBack((one) => newRecords.isInUse(one)));
  const next = (await trust.openAll()) ? '' : ' Umpire can use it once that line is there.';
  session.terminal.done(`Added the arbiter ${arbiter.name}.${next}`, arbiter);
};

export const addArbiterCommand = (add: Command): void => {
  withArbiterFlags(add.command('arbiter <[user@]address>'))
    .description('add a host that casts votes')
    .action(action(addArbiter));
};
