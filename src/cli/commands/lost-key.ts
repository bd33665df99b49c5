import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import { UmpireError, type CampaignSummary, type Credential, type Umpire } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { EXIT, yesIf, type ExitCode } from '../exit.ts';
import { find, pathOf, quoted } from '../find.ts';
import { addKey, replaceKey } from '../hosts/authorized-keys.ts';
import { localLineOf } from '../hosts/local-sshd.ts';
import { hostLabel } from '../hosts/login.ts';
import type { SshFlags } from '../hosts/own-ssh.ts';
import { aFewAtOnce } from '../onboarding/a-few-at-once.ts';
import { jumpLoginOf, type RecordedHost } from '../onboarding/recorded-access.ts';
import { requireNoFreeze, restoreBehind } from '../requests.ts';
import type { Session } from '../session.ts';
import { counted, indented, oneLine } from '../terminal/text.ts';
import { runOnDatabase, WHICH_DATABASE } from './backups.ts';

interface Host extends RecordedHost {
  /** The name of its cluster, or its own. */
  readonly of: string;
}

interface Outcome {
  readonly host: Host;
  /** What a person has to do; null if the host has the key. */
  readonly toDo: string | null;
  /** Whether a password might help. */
  readonly isRefused?: boolean;
}

/** Jump hosts come first, because the service reaches the hosts behind them only with its key. */
const hostsOf = async (session: Session, name: string | undefined): Promise<Host[][]> => {
  const { umpire } = session;
  const chosen = name === undefined ? null : await find(session, name, 'cluster', 'arbiter');
  const isChosen = ({ id }: { id: string }): boolean => id === (chosen?.id ?? id);
  const arbiters = (await Array.fromAsync(umpire.arbiters.all())).filter(isChosen);
  const clusters = (await Array.fromAsync(umpire.clusters.all())).filter(isChosen);
  const hosts = [
    ...arbiters.map((arbiter) => ({ ...arbiter, of: arbiter.name })),
    ...clusters.flatMap((cluster) => cluster.nodes.map((node) => ({ ...node, of: pathOf(cluster) }))),
  ];
  const jumpHosts = (await Array.fromAsync(umpire.jumpHosts.all())).filter(
    ({ id }) => chosen === null || hosts.some(({ via }) => via === id),
  );
  return [jumpHosts.map((jumpHost) => ({ ...jumpHost, of: jumpHost.name })), hosts];
};

const byHand = ({ user }: Credential, line: string): string =>
  `Add this line to ~/.ssh/authorized_keys of ${user}:\n${line}`;

const authorize = async (session: Session, host: Host, flags: SshFlags, mayAsk: boolean): Promise<Outcome> => {
  const { umpire, terminal } = session;
  const { address, sshPort, via = null } = host;
  const credential = await umpire.credentials.get(host.credentialId);
  const jump = via === null ? undefined : await jumpLoginOf(session, via);
  if (jump === null) {
    if ((await umpire.tunnels.get(via ?? '')).state === 'connected') return { host, toDo: null };
    return {
      host,
      toDo: `It connects through a tunnel. Run a new invitation command on it: umpire invite --cluster ${quoted(host.of)} --no-wait`,
    };
  }
  // The user's own ssh would reach the user's computer.
  if (address === '127.0.0.1' && via === null)
    return { host, toDo: byHand(credential, localLineOf(credential.publicKey)) };
  const recorded = await umpire.hostKeys.get(host.hostKeyId);
  const { fingerprint, publicKey } = await umpire.hostKeys.scan({ address, sshPort, via: via ?? undefined });
  if (fingerprint === null || publicKey === null) return { host, toDo: 'It does not answer Umpire.' };
  if (recorded.status !== 'confirmed' || recorded.fingerprint !== fingerprint)
    return { host, toDo: 'Its host key is not the confirmed one. See "umpire keys".' };
  const pinned = { user: credential.user, address, sshPort, via, jump, fingerprint, publicKey };
  const put = credential.publicKey.endsWith(` umpire-${credential.id}`) && !credential.rotation ? replaceKey : addKey;
  const outcome = await put(pinned, credential.publicKey, { flags, mayAsk, say: (text) => terminal.say(text) });
  if (outcome.state !== 'failed') return { host, toDo: null };
  return { host, toDo: `${outcome.said}\n${byHand(credential, credential.publicKey)}`, isRefused: true };
};

/** The nodes of Proxmox VE write to the same file, so the hosts of a cluster take turns. */
const authorizeAll = async (session: Session, hosts: readonly Host[], flags: SshFlags): Promise<Outcome[]> => {
  const outcomes = new Map<Host, Outcome>();
  await aFewAtOnce([...new Set(hosts.map(({ of }) => of))], async (name) => {
    for (const host of hosts.filter(({ of }) => of === name))
      outcomes.set(host, await authorize(session, host, flags, false));
  });
  for (const { host, isRefused } of outcomes.values()) {
    if (!isRefused || !session.terminal.canAsk) continue;
    session.terminal.say(`Logging in to ${hostLabel(host)} of ${host.of}, to add Umpire's key.`);
    outcomes.set(host, await authorize(session, host, flags, true));
  }
  return [...outcomes.values()];
};

/** Puts the service's SSH keys on its hosts, with the user's own `ssh`. */
const authorizeHosts = async (session: Session, name: string | undefined, flags: SshFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const outcomes: Outcome[] = [];
  for (const hosts of await hostsOf(session, name)) outcomes.push(...(await authorizeAll(session, hosts, flags)));
  // The first comparison after a restore could not log in.
  const isRestored = (await restoreBehind(umpire, await umpire.freeze.get())) !== null;
  if (isRestored) await umpire.restore.compare();
  const open = outcomes.flatMap(({ host, toDo }) =>
    toDo === null ? [] : `${hostLabel(host)} of ${host.of}:\n${indented(toDo)}`,
  );
  const lines = [
    ...open,
    `${outcomes.length - open.length} of ${outcomes.length} hosts got Umpire's key, or had it.`,
    `Next: ${isRestored ? '"umpire unfreeze", and then ' : ''}"umpire lost-key rollover".`,
  ];
  const items = outcomes.map(({ host: { of, address, sshPort }, toDo }) => ({ of, address, sshPort, toDo }));
  return terminal.conclude(lines.join('\n'), { items }, yesIf(open.length === 0));
};

const PER_ROLLOVER_MS = 200;

interface Qnetd {
  readonly label: string;
  readonly arbiterId: string;
  readonly customerId: string | undefined;
}

const qnetdsThatCannotIssue = async (umpire: Umpire): Promise<Qnetd[]> => {
  const authorities = await Array.fromAsync(umpire.authorities.all());
  const keyless = authorities.filter(({ keyLost, issuingSince, retiringAt }) => keyLost && issuingSince && !retiringAt);
  return (await Array.fromAsync(umpire.arbiters.all())).flatMap(({ id: arbiterId, name, instances }) =>
    instances
      .filter(({ id, state }) => state === 'prepared' && keyless.some(({ instanceId }) => instanceId === id))
      .map(({ port, customerId }) => ({ label: `${name}:${port}`, arbiterId, customerId: customerId ?? undefined })),
  );
};

const start = async ({ umpire, terminal }: Session, { label, arbiterId, customerId }: Qnetd): Promise<void> => {
  try {
    const reason = `the CA key of ${label} is lost`;
    const started = await umpire.campaigns.create({ kind: 'ca-rollover', arbiterId, customerId, reason });
    if ('digest' in started) terminal.say(`The rollover of ${label} waits for a second person: umpire approvals`);
  } catch (thrown) {
    if (!(thrown instanceof UmpireError && thrown.code === 'rollover_under_way')) throw thrown;
  }
};

const rollovers = async (umpire: Umpire, state: CampaignSummary['state']): Promise<CampaignSummary[]> =>
  (await Array.fromAsync(umpire.campaigns.all({ state }))).filter(({ kind }) => kind === 'ca-rollover');

/** A rollover leaves no cluster behind, so one that waits for a host would otherwise look as if it hung. */
const awaitRollovers = async ({ umpire, terminal }: Session): Promise<void> => {
  const said = new Set<string>();
  for (;;) {
    const running = await rollovers(umpire, 'running');
    if (running.length === 0) return;
    const lines = [`Waiting for ${counted(running.length, 'rollover')}. Ctrl-C does not stop them.`];
    for (const campaign of running) {
      const { rollover } = await umpire.campaigns.get(campaign);
      lines.push(...(rollover?.waitsFor ?? []).map(({ subject, message }) => oneLine(`  ${subject}: ${message}`)));
    }
    for (const line of lines) if (!said.has(line)) terminal.say(line);
    for (const line of lines) said.add(line);
    // A large fleet must not use up the rate limit of the token.
    await pause(SECOND_MS + running.length * PER_ROLLOVER_MS);
  }
};

/** Starts a rollover for each qnetd whose CA has lost its key, and waits until none is running. */
const replaceCas = async (session: Session, { detach }: { detach?: true }): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const qnetds = await qnetdsThatCannotIssue(umpire);
  if (qnetds.length > 0) {
    await requireNoFreeze(umpire, 'Run "umpire unfreeze" first.');
    terminal.say(qnetds.map(({ label }) => label).join('\n'));
    await session.confirm(`Replace the CA of ${counted(qnetds.length, 'qnetd')}?`);
    for (const qnetd of qnetds) await start(session, qnetd);
  }
  if (detach) return terminal.conclude('"umpire campaign" shows how far the rollovers are.', { items: qnetds });
  await awaitRollovers(session);
  const halted = [...(await rollovers(umpire, 'stopped')), ...(await rollovers(umpire, 'paused'))];
  const left = await qnetdsThatCannotIssue(umpire);
  const problems = [
    ...halted.map(({ id, state, reason }) => `The rollover "${reason}" is ${state}: umpire campaign watch ${id}`),
    ...left.map(({ label }) => `${label} cannot issue certificates yet.`),
  ];
  terminal.done(problems.join('\n') || 'Every qnetd has a CA that can issue certificates.', { items: left });
  return problems.length === 0 ? EXIT.yes : EXIT.person;
};

const reset = async (session: Session, { plan }: { plan?: true }): Promise<ExitCode> => {
  const listed = await runOnDatabase(session, ['lost-key', 'reset', '--plan']);
  if (plan || listed !== EXIT.yes) return listed;
  await session.confirm('Is there really no copy of the key file? Then replace these secrets?');
  return runOnDatabase(session, ['lost-key', 'reset']);
};

export const addLostKey = (program: Command): void => {
  const lostKey = program
    .command('lost-key')
    .summary('recover from the loss of the key file')
    .description(
      'If no copy of the key file exists, run these three in their order. The votes continue, and the records, the history and the audit log are kept. If you have only a backup, begin with "umpire restore --without-key FILE".',
    );
  lostKey
    .command('reset')
    .summary('replace the secrets that can no longer be decrypted')
    .description(
      `Creates a key file if there is none, and replaces the secrets that it cannot decrypt, so that Umpire can start again. ${WHICH_DATABASE}`,
    )
    .option('--plan', 'only show what is lost')
    .action(action(reset));
  lostKey
    .command('authorize')
    .summary("put Umpire's new SSH keys on the hosts")
    .description(
      "Logs in to each host with your own ssh, and puts Umpire's new key in place of the lost one. It says what to do for the hosts that you cannot reach, and then exits with 1.",
    )
    .argument('[name]', 'only this cluster or arbiter')
    .option('-i, --identity <file>', 'your own SSH key')
    .action(action(authorizeHosts));
  lostKey
    .command('rollover')
    .summary('replace each CA whose key is lost')
    .description(
      'Starts a ca-rollover campaign for each qnetd whose CA has lost its key, and waits for them. Afterwards, certificates are renewed again.',
    )
    .option('--detach', 'do not wait for the end')
    .action(action(replaceCas));
};
