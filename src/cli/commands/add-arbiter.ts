import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import type { StandbyCopy } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage, yesIf, type ExitCode } from '../exit.ts';
import { idOf } from '../find.ts';
import { authoriseLocally, localSshd, LOOPBACK } from '../hosts/local-sshd.ts';
import { hostFields, hostLabel, type HostLogin } from '../hosts/login.ts';
import { Trust, type TrustFlags } from '../hosts/trust.ts';
import { NewRecords, Records } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import { standbyCopyLines } from '../terminal/status-text.ts';
import { findingsText } from '../terminal/terminal.ts';
import { through } from './jump-hosts.ts';
import { loginOf, withTrustFlags } from './onboard.ts';

interface ArbiterFlags extends TrustFlags {
  readonly name?: string;
  readonly voteAddress?: string;
  readonly shared?: boolean;
  readonly standbyFor?: string;
  readonly via?: string;
}

const withArbiterFlags = (command: Command): Command =>
  withTrustFlags(command)
    .option('--vote-address <address>', 'what nodes dial, if that is not this address')
    .option('--name <name>', 'by default the address that nodes dial')
    .option('--shared', 'one qnetd for all customers, instead of one for each')
    .option('--standby-for <arbiter>', 'keep it ready to replace that arbiter')
    .option('--via <jump host>', 'reach it through this jump host');

const arbiterLoginOf = async (session: Session, text: string, { via }: ArbiterFlags): Promise<HostLogin> =>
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
  const { voteAddress, name = voteAddress } = flags;
  const settings = { name, voteAddress, isolation: flags.shared ? ('shared' as const) : undefined, standbyFor };
  const arbiter = await newRecords
    .arbiter(host, settings)
    .finally(() => trust.takeBack((one) => newRecords.isInUse(one)));
  const next = (await trust.openAll()) ? '' : ' Umpire can use it once that line is there.';
  session.terminal.done(`Added the arbiter ${arbiter.name}.${next}`, arbiter);
};

const LOCAL_ADVICE = `Let the nodes reach TCP ports 5410 to 5909 of this server; each customer gets the next one.
If this server fails, the votes and the alerts fail together. So it needs a second one ("umpire add standby"), and an outside heartbeat:
"sudo umpire set UMPIRE_HEARTBEAT_URL" asks for the URL of a watcher (/manual/how-to/alerts#watch-umpire-itself).`;

/** Makes the machine on which both the command and the service run an arbiter. It can be repeated. */
const addLocalArbiter = async (session: Session, voteAddress: string): Promise<void> => {
  const { umpire, terminal } = session;
  const { sshPort, fingerprints } = localSshd();
  const host = { address: LOOPBACK, sshPort };
  const { fingerprint } = await umpire.hostKeys.scan(host);
  if (fingerprint === null || !fingerprints.includes(fingerprint)) {
    const message = `Umpire does not find this machine's sshd at ${LOOPBACK}, port ${sshPort}. Both must run here, and sshd must listen on that address.`;
    throw new Stop(EXIT.no, 'ssh_unreachable', message);
  }
  const records = await Records.of(umpire);
  const present = records.arbiters.find((one) => one.address === LOOPBACK && one.sshPort === sshPort);
  if (present && present.voteAddress !== voteAddress.toLowerCase())
    throw wrongUsage(
      `This server is already the arbiter "${present.name}". To change what nodes dial, use "umpire vote-address".`,
    );
  const credential = await (present
    ? umpire.credentials.get(present.credentialId)
    : records.providerCredential(session.umpire, 'root'));
  const entry = { ...hostFields({ ...host, fingerprint }, credential), name: voteAddress, voteAddress };
  const arbiter = present ?? (await umpire.arbiters.create(entry));
  authoriseLocally(credential.publicKey);
  terminal.done(`This server is the arbiter ${arbiter.name}.\n${LOCAL_ADVICE}`, arbiter);
};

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

/** @param add the command `umpire add` */
export const addArbiterCommands = (add: Command): void => {
  withArbiterFlags(add.command('arbiter <[user@]address>'))
    .description('add a host that casts votes')
    .action(action(addArbiter));
  withArbiterFlags(add.command('standby <[user@]address>'))
    .summary('add a second server that can take over from this one')
    .description(
      'Makes a server with the package installed the standby of the arbiter on this server, and a stopped copy of Umpire. It then gets every backup, with the settings. You can repeat it, to test the copy or to change --copy-key.',
    )
    .option('--copy-key', 'also send the key file; anyone who gains access to that server can then read every secret')
    .option('--detach', 'do not wait until everything is copied and tested')
    .action(action(addStandby));
  add
    .command('local-arbiter <vote-address>')
    .description('make the server on which Umpire runs an arbiter; needs root there')
    .action(action(addLocalArbiter));
};
