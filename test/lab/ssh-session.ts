import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { Output } from './command.ts';
import { command } from './command.ts';
import type { Lab } from './lab.ts';

/** One SSH command and what it did. */
export interface RecordedCall extends Output {
  host: string;
  line: string;
  ms: number;
}

/** Administrators' SSH from the controller to hosts of the lab, over one shared connection per host (ControlMaster), with a record. */
export class SshSession {
  readonly calls: RecordedCall[] = [];
  private readonly lab: Lab;
  private readonly opened: string[] = [];
  /** Sessions that run at once must not close each other's connection to the arbiter. */
  private readonly id = randomBytes(3).toString('hex');

  constructor(lab: Lab) {
    this.lab = lab;
  }

  /** Opens the shared connections, all at once. */
  async open(hosts: readonly string[]): Promise<void> {
    await Promise.all(
      hosts.map(async (host) => {
        if (this.isInSite(host)) return;
        // -f returns when the connection is established; its own output streams would keep ours open.
        await command(this.ssh(['-o', 'ControlMaster=yes', '-o', 'LogLevel=QUIET', '-f', '-N', host]));
        this.opened.push(host);
      }),
    );
  }

  /** Runs a line in a root shell on a host, and returns what it printed. */
  async run(host: string, line: string, input?: string | Uint8Array): Promise<string> {
    const { call, stdout } = await this.call(host, line, input);
    this.calls.push({ ...call, stdout });
    return stdout;
  }

  /** Copies a file from one host to others, as base64. Its content is not recorded, since a p12 file holds a private key. */
  async carry(from: string, file: string, to: readonly string[], target: string): Promise<void> {
    const { call, stdout } = await this.call(from, `base64 ${file}`);
    const content = Buffer.from(stdout, 'base64');
    this.calls.push({ ...call, stdout: `(${content.length} bytes)` });
    await Promise.all(to.map((host) => this.run(host, `umask 077; cat >${target}`, content)));
  }

  /** Closes the shared connections. */
  async close(): Promise<void> {
    await Promise.all(
      this.opened.splice(0).map((host) => command(this.ssh(['-O', 'exit', host]), { allowFailure: true })),
    );
  }

  private async call(
    host: string,
    line: string,
    input?: string | Uint8Array,
  ): Promise<{ call: Omit<RecordedCall, 'stdout'>; stdout: string }> {
    const begin = performance.now();
    const argv = this.isInSite(host)
      ? await this.lab.host(host).enter(line)
      : this.ssh(['-o', 'ControlMaster=no', host, line]);
    const { stdout, ...output } = await command(argv, input === undefined ? {} : { input });
    return { call: { host, line, ...output, ms: Math.round(performance.now() - begin) }, stdout };
  }

  /** Its router lets no SSH in, so commands are run on its console. */
  private isInSite(host: string): boolean {
    return this.lab.host(host).site !== undefined;
  }

  private ssh(args: readonly string[]): string[] {
    const { sshConfig, run } = this.lab.paths;
    const socket = `ControlPath=${join(run, `ssh-${this.id}-%h`)}`;
    return this.lab.network.inController(['ssh', '-F', sshConfig, '-o', socket, ...args]);
  }
}
