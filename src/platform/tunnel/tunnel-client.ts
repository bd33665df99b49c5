import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { Client as Ssh2Client } from 'ssh2';
import type { HostAddress } from '../../kernel/names.ts';
import type { SshKeyPair } from '../crypto/ssh-keys.ts';
import { handshake } from '../ssh/handshake.ts';
import { openChannel } from '../ssh/channel-stream.ts';
import {
  CALL_FAILURES,
  CALLS_OF,
  failureIn,
  PROCESS_USER,
  TunnelFailure,
  type TunnelHub,
  type TunnelState,
} from './tunnel-hub.ts';

const ANSWER_MS = 5_000;
/** They must fit into one packet. */
const IDS_AT_ONCE = 200;

/** Reaches the tunnels through the process that runs the tunnel server, over one shared login. */
export class TunnelClient implements TunnelHub {
  private login: Promise<Ssh2Client | null> | null = null;
  private readonly closing = new AbortController();

  constructor(
    private readonly server: { readonly host: string; readonly port: number },
    private readonly key: SshKeyPair,
  ) {}

  /** While the server cannot be reached, all tunnels are absent. */
  async states(ids: readonly string[]): Promise<TunnelState[]> {
    const states: TunnelState[] = [];
    for (let first = 0; first < ids.length; first += IDS_AT_ONCE) {
      const some = ids.slice(first, first + IDS_AT_ONCE);
      const answers = await this.ask(some.join(' '));
      states.push(...some.map((_, index) => (answers[index] || 'absent') as TunnelState));
    }
    return states;
  }

  /** The host of the forwarded connection is the tunnel's id, and its port means nothing. */
  async open(id: string, signal: AbortSignal): Promise<Duplex> {
    const limited = AbortSignal.any([signal, this.closing.signal]);
    const client = await this.connect();
    const opened = client && (await openChannel((answer) => client.forwardOut('', 0, id, 1, answer), limited));
    if (opened === 'refused') throw await this.failureOf(id);
    if (opened && opened !== 'lost') return opened;
    throw new TunnelFailure('tunnel_server_unreachable');
  }

  async close(): Promise<void> {
    this.closing.abort();
    (await this.login)?.destroy();
  }

  private async failureOf(id: string): Promise<TunnelFailure> {
    const [state, calls] = await this.ask(`${id} ${CALLS_OF}${id}`);
    return failureIn(
      (state || 'absent') as TunnelState,
      CALL_FAILURES.find((one) => one === calls),
    );
  }

  private async ask(command: string): Promise<string[]> {
    const client = await this.connect();
    if (!client) return [];
    const opened = await openChannel((answer) => client.exec(command, answer), AbortSignal.timeout(ANSWER_MS));
    return typeof opened === 'string' ? [] : (await text(opened).catch(() => '')).split(' ');
  }

  private connect(): Promise<Ssh2Client | null> {
    this.login ??= this.logIn().then(
      (client) => client.once('close', () => (this.login = null)).on('error', () => client.destroy()),
      () => (this.login = null),
    );
    return this.login;
  }

  private logIn(): Promise<Ssh2Client> {
    const method = { type: 'publickey' as const, username: PROCESS_USER, key: this.key.privateKey.reveal() };
    return handshake(
      {
        address: this.server.host as HostAddress,
        port: this.server.port,
        hostKeys: ['ssh-ed25519'],
        authentication: { username: PROCESS_USER, authHandler: [method] },
        accepts: ({ fingerprint }) => fingerprint === this.key.fingerprint,
      },
      { timeoutMs: ANSWER_MS, signal: this.closing.signal },
    );
  }
}
