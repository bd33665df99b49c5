import type { Credential } from '../../../client/umpire.ts';
import { yesIf, type ExitCode } from '../exit.ts';
import { find, pathOf, quoted } from '../find.ts';
import { addKey, replaceKey } from '../hosts/authorized-keys.ts';
import { localLineOf } from '../hosts/local-sshd.ts';
import { hostLabel } from '../hosts/login.ts';
import type { SshFlags } from '../hosts/own-ssh.ts';
import { aFewAtOnce } from '../onboarding/a-few-at-once.ts';
import { jumpLoginOf } from '../onboarding/jump-logins.ts';
import type { RecordedHost } from '../onboarding/recorded-access.ts';
import { restoreBehind } from '../restore-behind.ts';
import type { Session } from '../session.ts';
import { indented } from '../terminal/text.ts';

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
export const authorizeHosts = async (
  session: Session,
  name: string | undefined,
  flags: SshFlags,
): Promise<ExitCode> => {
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
