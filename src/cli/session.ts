import { Umpire } from '../../client/umpire.ts';
import { VERSION } from '../platform/version.ts';
import { declined, wrongUsage } from './exit.ts';
import { changeContexts } from './sign-in/contexts.ts';
import { ServiceLogin, type Target } from './sign-in/service-login.ts';
import { Terminal } from './terminal/terminal.ts';

/** The flags that mean the same in every command. */
export interface Flags {
  readonly json?: boolean;
  readonly csv?: boolean;
  readonly quiet?: boolean;
  readonly yes?: boolean;
  readonly context?: string;
  readonly customer?: string;
}

/** One run of the command: where it sends requests, and how it talks to its user. */
export class Session {
  readonly terminal: Terminal;
  #umpire?: Umpire;

  constructor(
    readonly flags: Flags,
    private readonly login = new ServiceLogin(flags.context),
  ) {
    const format = flags.json ? 'json' : flags.csv ? 'csv' : flags.quiet ? 'names' : 'text';
    this.terminal = new Terminal(format, (text) => login.withLinks(text));
  }

  get umpire(): Umpire {
    return (this.#umpire ??= new Umpire(this.login.settings));
  }

  get target(): Target {
    return this.login.target;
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
      if (!details || !/^d$/i.test(answer)) throw declined();
      this.terminal.say(details.text);
    }
  }

  /** Says once a day that the service has a newer command. */
  async mentionNewerVersion(): Promise<void> {
    const today = new Date().toISOString().slice(0, 10);
    const { name, url, checkedOn } = this.login.usedTarget ?? {};
    if (!process.stderr.isTTY || name === undefined || checkedOn === today) return;
    const { version } = await this.umpire.service.health({ signal: AbortSignal.timeout(2_000) });
    changeContexts(({ contexts }) => Object.assign(contexts[name] ?? {}, { checkedOn: today }));
    if (version.localeCompare(VERSION, 'en', { numeric: true }) > 0)
      this.terminal.say(
        `The server runs ${version}, and this command is ${VERSION}. Get the new one from ${url ?? ''}/cli`,
      );
  }
}
