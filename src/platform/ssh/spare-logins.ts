import { command } from './command.ts';
import { SshFailure } from './ssh-failure.ts';
import type { ConnectOptions, Ssh, SshConnection, SshTarget } from './ssh.ts';
import type { CommandObserver } from './transcript.ts';

const ANSWER_MS = 3_000;
const PER_HOST = 2;

/** A connection that can serve one caller after another. */
interface Login {
  readonly target: SshTarget;
  readonly connection: SshConnection;
  /** Holds the observer of the present caller. */
  readonly caller: { onCommand?: CommandObserver | undefined };
  expiry?: NodeJS.Timeout;
  /** It only shows that the host is up, and no caller gets it. */
  isOutdated?: boolean;
}

const isSameLogin = (one: SshTarget, other: SshTarget): boolean =>
  one.user === other.user && one.hostKey === other.hostKey && one.privateKey.reveal() === other.privateKey.reveal();

const answers = ({ connection }: Login, signal: AbortSignal | undefined): Promise<boolean> =>
  connection.run(command('true'), { timeoutMs: ANSWER_MS, signal }).then(
    () => true,
    () => false,
  );

/** Logins that nobody uses, and that stay open for a short while. A `host` is a route, an address and a port. */
export class SpareLogins {
  private readonly spares = new Map<string, Login[]>();
  private isClosed = false;

  async open(ssh: Ssh, target: SshTarget, options: ConnectOptions): Promise<Login> {
    const caller: Login['caller'] = {};
    const connection = await ssh.connect(target, { ...options, onCommand: (record) => caller.onCommand?.(record) });
    return { target, connection, caller };
  }

  /** @param spareMs how long the login stays open once the caller has closed it */
  lend(host: string, login: Login, onCommand: CommandObserver | undefined, spareMs: () => number): SshConnection {
    const { connection, caller } = login;
    caller.onCommand = onCommand;
    let isReturned = false;
    let underWay = 0;
    const use = async <T>(work: () => Promise<T>): Promise<T> => {
      if (isReturned) throw new SshFailure('ssh_connection_lost', connection.host);
      underWay += 1;
      return work().finally(() => (underWay -= 1));
    };
    const close = async (): Promise<void> => {
      if (isReturned) return;
      isReturned = true;
      // Only a disconnect ends a script that still runs.
      if (underWay > 0 || !this.store(host, login, spareMs())) await connection.close();
    };
    return {
      host: connection.host,
      get isOpen() {
        return !isReturned && connection.isOpen;
      },
      run: (...args) => use(() => connection.run(...args)),
      script: (...args) => use(() => connection.script(...args)),
      forward: (...args) => use(() => connection.forward(...args)),
      close,
      [Symbol.asyncDispose]: close,
    };
  }

  /** A spare login of this user with these keys that still works; otherwise null. */
  async take(host: string, target: SshTarget, signal: AbortSignal | undefined): Promise<Login | null> {
    const login = this.usable(host, target).at(0);
    if (!login) return null;
    this.remove(host, login);
    if (await answers(login, signal)) return login;
    await login.connection.close();
    return null;
  }

  /** Whether the host still answers on a spare login; null if there is none. */
  async showHostUp(host: string, signal: AbortSignal | undefined): Promise<boolean | null> {
    const login = this.spares.get(host)?.at(-1);
    return login ? answers(login, signal) : null;
  }

  /** Closes the spare logins with this key, but only after the attempt: if a firewall drops it, they show that the host is up. */
  async replace(host: string, target: SshTarget, logIn: () => Promise<Login>): Promise<Login> {
    const older = this.usable(host, target);
    for (const login of older) login.isOutdated = true;
    try {
      return await logIn();
    } finally {
      await Promise.all(older.map((login) => this.close(host, login)));
    }
  }

  async closeAll(): Promise<void> {
    this.isClosed = true;
    await Promise.all([...this.spares].flatMap(([host, logins]) => logins.map((login) => this.close(host, login))));
  }

  private usable(host: string, target: SshTarget): Login[] {
    return (this.spares.get(host) ?? []).filter((spare) => !spare.isOutdated && isSameLogin(spare.target, target));
  }

  /** @returns whether it was stored */
  private store(host: string, login: Login, forMs: number): boolean {
    if (this.isClosed || forMs === 0 || !login.connection.isOpen) return false;
    login.caller.onCommand = undefined;
    login.expiry = setTimeout(() => void this.close(host, login), forMs).unref();
    const logins = [...(this.spares.get(host) ?? []), login];
    this.spares.set(host, logins);
    for (const oldest of logins.slice(0, -PER_HOST)) void this.close(host, oldest);
    return true;
  }

  private close(host: string, login: Login): Promise<void> {
    this.remove(host, login);
    return login.connection.close();
  }

  private remove(host: string, login: Login): void {
    clearTimeout(login.expiry);
    const others = (this.spares.get(host) ?? []).filter((spare) => spare !== login);
    if (others.length > 0) this.spares.set(host, others);
    else this.spares.delete(host);
  }
}
