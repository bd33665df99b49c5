import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';

const SHARED_PORT = 5403;
const refusedFor = (error: string): string => `Unhandled error when reading from client. Disconnecting client ${error}`;

/** What qnetd writes into its log when it has judged a client. */
export const JUDGED = {
  /** The certificate and name were accepted; only INIT, which registers a client, is missing. */
  accepted: 'Received echo request before init message. Sending error reply.',
  withoutTls: "TLS is required but doesn't started yet. Sending back error message",
  unknownCa: refusedFor("(-8179): Peer's Certificate issuer is not recognized."),
  ended: refusedFor("(-8181): Peer's Certificate has expired."),
  /** Revoked immediately: distrusted individually, not only through its CA's revocation list. */
  distrusted: refusedFor("(-8171): Peer's certificate has been marked as not trusted by the user."),
  wrongName: "Client doesn't sent certificate with valid CN. Disconnecting client",
} as const;

/** Reads qnetd's own verdict on connection attempts, since a client cannot tell which side ended the connection. */
export class Door {
  readonly #arbiter: LabHost;
  readonly port: number;

  constructor(arbiter: LabHost, port: number) {
    this.#arbiter = arbiter;
    this.port = port;
  }

  get address(): string {
    return this.#arbiter.address;
  }

  /** @returns what qnetd wrote into its log meanwhile, each line once: a device that it refuses tries again every few seconds */
  async judges(attempt: () => Promise<unknown>): Promise<string> {
    const before = (await this.#log()).length;
    await attempt();
    let written: string[] = [];
    await until('qnetd has judged a client', async () => (written = (await this.#log()).slice(before)).length > 0);
    return [...new Set(written)].join('\n');
  }

  async #log(): Promise<string[]> {
    const unit = this.port === SHARED_PORT ? 'corosync-qnetd' : `umpire-qnetd@${this.port}`;
    const { stdout } = await this.#arbiter.run(`journalctl -q -o cat -t corosync-qnetd -u ${unit}`);
    return stdout.split('\n').filter(Boolean);
  }
}
