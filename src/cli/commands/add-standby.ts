import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import type { StandbyCopy } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage, yesIf, type ExitCode } from '../exit.ts';
import { idOf } from '../find.ts';
import { LOOPBACK } from '../hosts/local-sshd.ts';
import { hostLabel } from '../hosts/login.ts';
import { Trust } from '../hosts/trust.ts';
import { NewRecords } from '../onboarding/new-records.ts';
import { Records } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import { standbyCopyLines } from '../terminal/standby-copy.ts';
import { findingsText } from '../terminal/terminal.ts';
import { arbiterLoginOf, withArbiterFlags, type ArbiterFlags } from './add-arbiter.ts';

interface StandbyFlags extends ArbiterFlags {
  readonly copyKey?: boolean;
  readonly detach?: boolean;
}

const POLL_MS = 2 * SECOND_MS;

const NO_LOCAL_ARBITER =
  'This is for a server that runs Umpire and is an arbiter itself. For an arbiter on another host, use "umpire add arbiter --standby-for".';

const FROZEN = 'A change freeze has begun. The copying continues after: umpire unfreeze';

const adviceFor = ({ name, hasKey }: StandbyCopy): string =>
  [
    hasKey
      ? `${name} has the key file, so protect it like this server.`
      : `${name} does not have the key file. The votes do not need it, but the records do: keep a copy of /etc/umpire-kek elsewhere.`,
    'If this server is lost, run there: sudo umpire take-over --old-host-is-off',
    'Print this page now: /manual/how-to/lost-server',
  ].join('\n');

const awaitCopy = async ({ umpire, terminal }: Session, isDetached: boolean): Promise<StandbyCopy | null> => {
  const say = terminal.sayingChanges();
  for (; ; await pause(POLL_MS)) {
    const { standbyCopy: copy } = await umpire.fleet.summary();
    if (!copy || isDetached || copy.state !== 'copying') return copy;
    // A former server whose Umpire has run since the take-over causes one, because it looks like a restore.
    if ((await umpire.freeze.get()).frozen) throw new Stop(EXIT.no, 'service_frozen', FROZEN);
    say(`Copying and testing: ${copy.qnetds.ready} of ${copy.qnetds.total} qnetds. Ctrl-C only ends the waiting.`);
  }
};

const addStandby = async (session: Session, text: string, flags: StandbyFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const records = await Records.of(umpire);
  const named = await idOf(session, flags.standbyFor, 'arbiter');
  const isOwn = records.arbiters.some(({ id, address }) => address === LOOPBACK && id === (named ?? id));
  if (!isOwn) throw wrongUsage(NO_LOCAL_ARBITER);
  const login = await arbiterLoginOf(session, text, flags);
  const trust = new Trust(session, flags);
  const present = records.arbiterAt(login);
  const known = present && (await umpire.hostKeys.get(present.hostKeyId));
  if (known?.status === 'confirmed' && known.fingerprint) trust.add([known.fingerprint]);
  const host = await trust.reach(login);
  await trust.confirm([host]);
  const sent = flags.copyKey ? 'its backups, its settings and the key file' : 'its backups and settings';
  await session.confirm(`Stop Umpire on ${hostLabel(host)}, add this one’s SSH key there, and send it ${sent}?`);
  const credential = await new NewRecords(session, records, trust).providerCredential(host.user);
  await trust.letIn(host, credential);
  const { voteAddress, name = voteAddress ?? host.address, copyKey: copiesKey } = flags;
  const standby = { name, ...hostFields(host, credential), voteAddress, copiesKey };
  const added = await trust
    .withAccess([host], () => umpire.standby.add(standby))
    .catch(async (thrown: unknown) => {
      const isRegistered = (await Records.of(umpire)).arbiters.some((one) => hostLabel(one) === hostLabel(host));
      await trust.takeBack(() => isRegistered);
      throw thrown;
    });
  if (added.findings.length > 0) terminal.say(findingsText(added.findings));
  const copy = await awaitCopy(session, flags.detach ?? false);
  const advice = copy?.state === 'ready' ? [adviceFor(copy)] : [];
  terminal.done([...standbyCopyLines(copy), ...advice].join('\n'), { ...added, standbyCopy: copy });
  return yesIf(copy?.state === 'ready' || copy?.state === 'copying');
};

export const addStandbyCommand = (add: Command): void => {
  withArbiterFlags(add.command('standby <[user@]address>'))
    .summary('add a second server that can take over from this one')
    .description(
      'Makes a server with the package installed the standby of the arbiter on this server, and a stopped copy of Umpire. It then gets every backup, with the settings. You can repeat it, to test the copy or to change --copy-key.',
    )
    .option('--copy-key', 'also send the key file; anyone who gains access to that server can then read every secret')
    .option('--detach', 'do not wait until everything is copied and tested')
    .action(action(addStandby));
};
