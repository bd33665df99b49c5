import { UmpireError, type Credential, type Finding } from '../../../client/umpire.ts';
import { declined, EXIT, Stop } from '../exit.ts';
import type { Session } from '../session.ts';
import { table } from '../terminal/terminal.ts';
import { indented } from '../terminal/text.ts';
import { isInContainer } from '../this-machine.ts';
import { addKey, addKeyToArbiter, removeKey, type KeyOutcome, type Manner } from './authorized-keys.ts';
import { fingerprintsIn, fingerprintsInFile, HOW_TO_COMPARE } from './fingerprints.ts';
import { inKnownHosts } from './known-hosts.ts';
import { LOOPBACK } from './local-sshd.ts';
import { hostLabel, placeOf, proxyOf, type HostLogin } from './login.ts';
import type { PinnedHost, SshFlags } from './own-ssh.ts';

export interface TrustFlags extends SshFlags {
  readonly hostKeys?: string;
}

type Key = Pick<Credential, 'publicKey'> & Partial<Pick<Credential, 'customerId'>>;

const whatSshSaid = (outcome: KeyOutcome | undefined, login: string): string =>
  outcome?.state === 'failed' && outcome.said !== ''
    ? `${isInContainer() ? `The container's ssh has none of your keys. For ${login}, it` : `Your own ssh to ${login}`} said:\n${indented(outcome.said)}\n`
    : '';

const otherKey = (message: string): Stop => new Stop(EXIT.no, 'host_key_differs', message);

/** Which hosts the user trusts, and which of them let the service in. */
export class Trust {
  private readonly trusted: Set<string>;
  /** Hosts that the user's own keys do not open, each with the key that it lacks. */
  private readonly closed = new Map<PinnedHost, Key>();
  /** Hosts that got a key from this command, and those that had it already. */
  private readonly keys = { added: new Map<PinnedHost, Key>(), present: new Map<PinnedHost, Key>() };
  private readonly outcomes = new Map<PinnedHost, KeyOutcome>();
  private asking: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly session: Session,
    readonly flags: TrustFlags,
  ) {
    this.trusted = new Set(flags.hostKeys ? fingerprintsInFile(flags.hostKeys) : []);
  }

  has({ fingerprint }: PinnedHost): boolean {
    return this.trusted.has(fingerprint);
  }

  add(fingerprints: readonly string[]): void {
    for (const fingerprint of fingerprints) this.trusted.add(fingerprint);
  }

  /** A host with its key, as the service sees it; null if it does not answer. @throws Stop if more is known, or the user knows another key */
  async scan(login: HostLogin): Promise<PinnedHost | null> {
    const { user = 'root', address, sshPort, alias, via, jump } = login;
    const { hostKeys } = this.session.umpire;
    const { fingerprint, publicKey, finding } = await hostKeys.scan({ address, sshPort, via: via ?? undefined });
    if (fingerprint === null) return requireSilence(login, finding);
    const host = { user, address, sshPort, alias, via, jump, fingerprint, publicKey: publicKey ?? '' };
    const known = this.has(host) || publicKey === null ? 'unknown' : await inKnownHosts(host, this.flags);
    if (known === 'same') this.trusted.add(fingerprint);
    if (known !== 'differs') return host;
    throw otherKey(
      `${hostLabel(host)} presents ${fingerprint}, but your known_hosts has another key. Compare it on the host itself, and pass it with --host-keys.`,
    );
  }

  /** As `scan`. @throws Stop also if it does not answer */
  async reach(login: HostLogin): Promise<PinnedHost> {
    const host = await this.scan(login);
    if (host) return host;
    throw new Stop(EXIT.no, 'ssh_unreachable', `Umpire gets no answer from SSH at ${hostLabel(login)}.`);
  }

  /**
   * One question for all keys that nothing vouches for yet. `--yes` does not answer it.
   * @returns whether there was anything to ask
   */
  async confirm(hosts: readonly PinnedHost[]): Promise<boolean> {
    const { terminal, flags } = this.session;
    const open = hosts.filter(
      (host, at) => !this.has(host) && hosts.findIndex(({ fingerprint }) => fingerprint === host.fingerprint) === at,
    );
    if (open.length === 0) return false;
    terminal.say(`\n${table(open, { host: hostLabel, 'host key': ({ fingerprint }) => fingerprint })}`);
    terminal.say(`\nRun this on the arbiter and on every node: ${HOW_TO_COMPARE}`);
    if (flags.yes || !terminal.canAsk) {
      const message = 'These host keys are not in your known_hosts. Compare them, and pass them with --host-keys FILE.';
      throw new Stop(EXIT.usage, 'host_key_unconfirmed', message);
    }
    const goesOn = (lines: readonly string[]): boolean => !/^(y|yes|n|no|)$/i.test(lines.at(-1) ?? '');
    const question = 'Are these the right host keys? [y/N, or paste what the hosts print, then an empty line]';
    const answer = await terminal.ask(question, { goesOn });
    // What is pasted also vouches for the nodes that are found later.
    const vouched = /^y(es)?$/i.test(answer) ? open.map(({ fingerprint }) => fingerprint) : fingerprintsIn(answer);
    if (vouched.length === 0 || /^no?$/im.test(answer)) throw declined();
    const [other] = open.filter(({ fingerprint }) => !vouched.includes(fingerprint));
    if (other) throw otherKey(`${hostLabel(other)} presents a key that is not among those you pasted. Stopped.`);
    this.add(vouched);
    return true;
  }

  /** Adds the service's key to a trusted host, if the user's own keys open it. The service may have access anyway. */
  async letIn(host: PinnedHost, credential: Key): Promise<void> {
    if (this.has(host) && !(await this.addKey(host, credential, false))) this.closed.set(host, credential);
  }

  /** Whether this command has tried to add a key to this host. */
  hasTried(host: HostLogin): boolean {
    return [...this.outcomes.keys()].some((one) => placeOf(one) === placeOf(host));
  }

  /** Takes the service's key off the hosts that got it from this command but do not need it, and says so. */
  async takeBack(isNeeded: (host: PinnedHost) => boolean): Promise<void> {
    const { terminal } = this.session;
    const needless = [...this.keys.added].filter(([host]) => !isNeeded(host));
    if (needless.length === 0) return;
    for (const [host, { publicKey }] of needless) {
      this.keys.added.delete(host);
      const login = `${host.user}@${hostLabel(host)}`;
      const outcome = await removeKey(host, publicKey, this.manner(terminal.canAsk));
      terminal.say(
        outcome.state === 'removed'
          ? `This command did not register ${login}, so it has removed the key that it had added there.`
          : `${whatSshSaid(outcome, login)}${login} was not registered, but still has Umpire's key. Remove this line from its ~/.ssh/authorized_keys:\n${publicKey}`,
      );
    }
    // The nodes of Proxmox VE share the file, so a registered one may have had the key only through such a host.
    for (const [host, credential] of [...this.keys.present]) if (isNeeded(host)) await this.letIn(host, credential);
  }

  /** Asks for the password of a host only once the service has turned out to need it. */
  async withAccess<Answer extends { readonly findings: readonly Finding[] }>(
    hosts: readonly HostLogin[],
    ask: () => Promise<Answer>,
  ): Promise<Answer> {
    const first = await ask().catch((thrown: unknown) => {
      if (thrown instanceof UmpireError) return thrown;
      throw thrown;
    });
    const failures = first.findings.filter(({ code }) => code === 'ssh_authentication_failed');
    const closed = [...this.closed].filter(
      ([{ address }]) => failures.length > 0 && hosts.some((host) => host.address === address),
    );
    const named = closed.filter(([{ address }]) => failures.some(({ subject }) => subject === address));
    // One prompt at a time.
    const opening = this.asking.then(() => this.open(named.length > 0 ? named : closed));
    this.asking = opening;
    if (await opening) return ask();
    if (first instanceof UmpireError) throw first;
    return first;
  }

  /** For a host that the service will not try at once. @returns false if the user has to add the key */
  async openAll(): Promise<boolean> {
    return this.closed.size === 0 || this.open([...this.closed]);
  }

  private async open(hosts: readonly (readonly [PinnedHost, Key])[]): Promise<boolean> {
    const { terminal } = this.session;
    let isAnyOpen = false;
    for (const [host, credential] of hosts) {
      this.closed.delete(host);
      const login = `${host.user}@${hostLabel(host)}`;
      const mayAsk = terminal.canAsk && this.flags.ssh !== false;
      if (mayAsk) terminal.say(`Logging in to ${login}, to add Umpire's key.`);
      if (mayAsk && (await this.addKey(host, credential, true))) isAnyOpen = true;
      else
        terminal.say(
          `${whatSshSaid(this.outcomes.get(host), login)}Add this line to ~/.ssh/authorized_keys of ${login}:\n${credential.publicKey}`,
        );
    }
    return isAnyOpen;
  }

  /** @returns whether the key is there now */
  private async addKey(host: PinnedHost, credential: Key, mayAsk: boolean): Promise<boolean> {
    const add = credential.customerId === null && host.address !== LOOPBACK ? addKeyToArbiter : addKey;
    const outcome = await add(host, credential.publicKey, this.manner(mayAsk));
    this.outcomes.set(host, outcome);
    if (outcome.state === 'added' || outcome.state === 'present') this.keys[outcome.state].set(host, credential);
    return outcome.state !== 'failed';
  }

  private manner(mayAsk: boolean): Manner {
    return { flags: this.flags, mayAsk, say: (text) => this.session.terminal.say(text) };
  }
}

const NO_ANSWER = ['ssh_connection_refused', 'ssh_connect_timeout', 'ssh_unreachable'];

/** For a host whose key the service could not read. @throws Stop if there is more to say than that nothing answers */
const requireSilence = (login: HostLogin, finding: Finding | null | undefined): null => {
  if (finding && (!NO_ANSWER.includes(finding.code) || 'connections' in finding.params))
    throw new Stop(EXIT.no, finding.code, `${hostLabel(login)}: ${finding.message}`);
  const proxy = login.via ? null : proxyOf(login);
  if (proxy === null) return null;
  const message = `Umpire gets no answer from SSH at ${hostLabel(login)}. Your own ssh gets there with "${proxy}", but Umpire does not read your SSH configuration. Name its jump host with --via.`;
  throw new Stop(EXIT.no, 'ssh_unreachable', message);
};
