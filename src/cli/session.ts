import { execSync } from 'node:child_process';
import { Umpire } from '../../client/umpire.ts';
import { MINUTE_MS } from '../kernel/time.ts';
import { VERSION } from '../platform/version.ts';
import { EXIT, Stop, wrongUsage } from './exit.ts';
import { changeContexts, readContexts, serviceUrl, type Context } from './sign-in/contexts.ts';
import { renew } from './sign-in/device-flow.ts';
import { Terminal } from './terminal/terminal.ts';

/** The flags that mean the same in every command. */
export interface Flags {
  readonly json?: boolean;
  readonly csv?: boolean;
  readonly quiet?: boolean;
  readonly yes?: boolean;
  readonly context?: string;
}

export const LOCAL_URL = 'http://127.0.0.1:8750';

const notSignedIn = (why: string): Stop => new Stop(EXIT.unknown, 'not_signed_in', why);

/** One run of the command: where it sends requests, and how it talks to its user. */
export class Session {
  readonly terminal: Terminal;
  #umpire?: Umpire;
  #target?: Context & { name?: string };
  #token?: Promise<string>;

  constructor(readonly flags: Flags) {
    this.terminal = new Terminal(flags.json ? 'json' : flags.csv ? 'csv' : flags.quiet ? 'names' : 'text');
  }

  get umpire(): Umpire {
    return (this.#umpire ??= new Umpire({ url: this.target.url, token: () => this.token(), retries: 3 }));
  }

  /** `--context` comes first, then the environment, then the current context. A stored token goes only to its own service. */
  get target(): Context & { name?: string } {
    if (this.#target) return this.#target;
    const [url, token, chosen] = ['UMPIRE_URL', 'UMPIRE_TOKEN', 'UMPIRE_CONTEXT'].map((name) =>
      process.env[name]?.trim().replace(/^(["'])(.*)\1$/, '$2'),
    );
    if (url && token && !this.flags.context) return (this.#target = { url: serviceUrl(url), token });
    const { contexts, current } = readContexts();
    const name =
      this.flags.context ??
      (url ? Object.keys(contexts).find((one) => contexts[one]?.url === serviceUrl(url)) : chosen || current);
    const stored = contexts[name ?? ''];
    if (name !== undefined && !stored) throw wrongUsage(`There is no context "${name}". "umpire context" lists them.`);
    if (token && !this.flags.context) return (this.#target = { url: stored?.url ?? LOCAL_URL, token });
    if (!stored)
      throw notSignedIn(
        `You are not signed in. Run "umpire login ${url ?? 'URL'}", or set UMPIRE_URL and UMPIRE_TOKEN.`,
      );
    return (this.#target = { ...stored, name });
  }

  /**
   * Asks before a change. The default answer is no.
   * @param details what the answer `d` shows
   */
  async confirm(question: string, details?: { readonly label: string; readonly text: string }): Promise<void> {
    if (this.flags.yes) return;
    if (!this.terminal.canAsk) throw wrongUsage('There is no terminal to ask on. Add --yes to go ahead.');
    for (;;) {
      const answer = await this.terminal.ask(`${question} [y/N${details ? `, d shows ${details.label}` : ''}]`);
      if (/^y(es)?$/i.test(answer)) return;
      if (!details || !/^d$/i.test(answer)) throw new Stop(EXIT.no, 'declined', 'Stopped.');
      this.terminal.say(details.text);
    }
  }

  /** Says once a day that the service has a newer command. */
  async mentionNewerVersion(): Promise<void> {
    const [today, { name, url, checkedOn } = {}] = [new Date().toISOString().slice(0, 10), this.#target];
    if (!process.stderr.isTTY || name === undefined || checkedOn === today) return;
    const { version } = await this.umpire.service.health({ signal: AbortSignal.timeout(2_000) });
    changeContexts(({ contexts }) => Object.assign(contexts[name] ?? {}, { checkedOn: today }));
    if (version.localeCompare(VERSION, 'en', { numeric: true }) > 0)
      this.terminal.say(
        `The service runs ${version}, and this command is ${VERSION}. Get the new one from ${url ?? ''}/cli`,
      );
  }

  private async token(): Promise<string> {
    const before = (this.#token ??= this.freshToken());
    const token = await before;
    if (!this.isExpiring()) return token;
    // A refresh token may work only once, so parallel requests share one renewal.
    return this.#token === before ? (this.#token = this.freshToken()) : this.#token;
  }

  private isExpiring(): boolean {
    return (this.target.sso?.expiresAt ?? Infinity) < Date.now() + MINUTE_MS / 2;
  }

  private async freshToken(): Promise<string> {
    const { target } = this;
    if (target.sso && this.isExpiring()) {
      const grant = await renew(target.sso);
      changeContexts(({ contexts }) => Object.assign(contexts[target.name ?? ''] ?? {}, grant));
      Object.assign(target, grant);
    }
    const token = target.tokenCommand ? printedBy(target.tokenCommand) : target.token;
    if (!token) throw notSignedIn('This context has no token. Run "umpire login".');
    return token;
  }
}

/** Only the first line counts, as with `pass`. */
const printedBy = (command: string): string | undefined => {
  try {
    return execSync(command, { stdio: ['inherit', 'pipe', 'inherit'] })
      .toString()
      .split('\n')[0]
      ?.trim();
  } catch {
    throw notSignedIn('The tokenCommand of this context failed.');
  }
};
