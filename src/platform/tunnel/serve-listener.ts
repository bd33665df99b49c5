import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { z } from 'zod';
import { verifyEd25519 } from '../crypto/ed25519.ts';
import { sshString } from '../crypto/openssh-form.ts';
import { fingerprintOf } from '../crypto/ssh-keys.ts';
import { sourceOf } from './admission.ts';
import { DOWNLOAD, withProof } from './answer-proof.ts';
import { Link } from './link/link.ts';
import type {
  ListenerAnswer,
  CallerKind,
  ListenerNotices,
  ListenerRequests,
  LoginRequest,
  ServiceNotices,
  ServiceRequests,
} from './listener/messages.ts';
import type { LiveTunnel, LiveTunnels } from './live-tunnels.ts';
import type { ServerKey } from './server-key.ts';

/** Any other user name is the token of an invitation, or the id of its script. */
const NODE_USER = 'node';
/** A caller may send no more than this before it is a tunnel. */
const MAX_TEXT = 32_768;
/** A command goes on after its caller has hung up. Such commands must not use up the link's requests, which every key exchange needs. */
const MAX_RUNNING_COMMANDS = 512;

export interface InvitedHost {
  readonly token: string;
  /** Of the key that it has proven. */
  readonly fingerprint: string;
  /** As the listener reports it. */
  readonly remoteAddress: string;
}

/** Who may call. These are asked only about callers whose signature is right. */
export interface Callers {
  /** @returns the id of the tunnel of the node with this host key */
  tunnelOf(fingerprint: string): Promise<string | null>;
  isInvited(token: string): Promise<boolean>;
  answer(host: InvitedHost, command: string): Promise<ListenerAnswer>;
}

export interface ListenerServices {
  readonly key: () => ServerKey;
  readonly callers: Callers;
  readonly live: LiveTunnels;
  /** Somebody has tried to log in with the server's own key, and was refused. */
  readonly onOwnKey: (remoteAddress: string) => void;
  readonly onFault: (thrown: unknown) => void;
}

const text = z.string().max(MAX_TEXT);

/** An Ed25519 key is this prefix and 32 bytes (RFC 8709, 4). No other kind is accepted, so no key from outside is parsed. */
const ED25519_PREFIX = Buffer.from('\0\0\0\x0bssh-ed25519\0\0\0\x20', 'latin1');
const ED25519_BYTES = 32;
const USERAUTH_REQUEST = 50;

/**
 * What a client signs to log in (RFC 4252, 7). It is put together here and not taken from the listener, because a node's sshd signs other
 * bytes with the same key for anybody.
 */
export const loginRequest = (sessionId: Buffer, user: string, key: Buffer): Buffer =>
  Buffer.concat([
    sshString(sessionId),
    Buffer.of(USERAUTH_REQUEST),
    ...[user, 'ssh-connection', 'publickey'].map(sshString),
    Buffer.of(1),
    ...['ssh-ed25519', key].map(sshString),
  ]);

/** @returns the fingerprint of the key that has signed for this user; null if the signature is wrong */
const provenKeyOf = (login: LoginRequest): string | null => {
  const key = Buffer.from(login.key, 'base64');
  if (!key.subarray(0, -ED25519_BYTES).equals(ED25519_PREFIX)) return null;
  const request = loginRequest(Buffer.from(login.sessionId, 'base64'), login.user, key);
  const isProven = verifyEd25519(key.subarray(-ED25519_BYTES), request, Buffer.from(login.signature, 'base64'));
  return isProven ? fingerprintOf(key) : null;
};

const address = z
  .string()
  .max(64)
  .refine((given) => isIP(given) !== 0);
const login = z.object({ user: text, key: text, sessionId: text, signature: text, remoteAddress: address });

/** Input of another shape is refused without a word, because a stranger may have caused it. */
const checked =
  <Input>(schema: z.ZodType<Input>, handle: (input: Input) => unknown) =>
  (input: unknown): unknown => {
    const parsed = schema.safeParse(input);
    return parsed.success ? handle(parsed.data) : null;
  };

/** The service's end of its link to one listener. The listener may have been captured, so nothing that it says is believed without proof. */
export class ServeListener {
  readonly link: Link<ListenerRequests, ListenerNotices>;
  /** By the numbers of their calls. A node has at most one. */
  private readonly tunnels = new Map<number, { readonly id: string; readonly tunnel: LiveTunnel }>();
  private runningCommands = 0;

  constructor(
    socket: Duplex,
    private readonly services: ListenerServices,
  ) {
    const { key, live, onFault } = services;
    this.link = new Link(socket, {
      requests: {
        sign: checked(text, (hash) => key().signExchange(Buffer.from(hash, 'base64'))?.toString('base64')),
        admit: checked(login, (input) => this.admit(input)),
        tunnel: checked(z.object({ login, call: z.int() }), (input) => this.addTunnel(input)),
        run: checked(z.object({ login, command: text }), (input) => this.run(input)),
      } satisfies Record<keyof ServiceRequests, unknown>,
      notices: {
        ended: checked(z.int(), (call) => this.lose(call)),
        stalls: checked(address, (from) => live.failedCalls.record(sourceOf(from), 'stalls')),
      } satisfies Record<keyof ServiceNotices, unknown>,
      onFault,
    });
    void this.link.closed.then(() => this.tunnels.forEach((_, call) => this.lose(call)));
  }

  private async admit(given: LoginRequest): Promise<CallerKind | null> {
    if (given.user === NODE_USER) return (await this.tunnelOf(given)) === null ? null : 'node';
    return (await this.invitedHost(given)) && 'invited';
  }

  private async tunnelOf(given: LoginRequest): Promise<string | null> {
    const fingerprint = given.user === NODE_USER ? this.keyOf(given) : null;
    if (fingerprint === null) return null;
    const { callers, live } = this.services;
    const id = await callers.tunnelOf(fingerprint);
    if (id === null) live.failedCalls.record(sourceOf(given.remoteAddress), 'unknown-key', fingerprint);
    return id;
  }

  private async invitedHost(given: LoginRequest): Promise<InvitedHost | null> {
    const { user: token, remoteAddress } = given;
    const fingerprint = this.keyOf(given);
    if (fingerprint === null || !(await this.services.callers.isInvited(token))) return null;
    return { token, fingerprint, remoteAddress };
  }

  private keyOf(given: LoginRequest): string | null {
    const fingerprint = provenKeyOf(given);
    if (fingerprint !== this.services.key().fingerprint) return fingerprint;
    this.services.onOwnKey(given.remoteAddress);
    return null;
  }

  private async run({ login: given, command }: ServiceRequests['run']): Promise<ListenerAnswer | null> {
    const host = await this.invitedHost(given);
    if (!host || this.runningCommands >= MAX_RUNNING_COMMANDS) return null;
    this.runningCommands += 1;
    const answer = await this.services.callers.answer(host, command).finally(() => (this.runningCommands -= 1));
    if (!answer.ok || command === DOWNLOAD) return answer;
    return { ok: true, text: withProof(command, answer.text, this.services.key().secretOfLine(host.token)) };
  }

  private async addTunnel({ login: given, call }: ServiceRequests['tunnel']): Promise<boolean> {
    const id = await this.tunnelOf(given);
    if (id === null || this.tunnels.has(call) || !this.link.isOpen) return false;
    const tunnel: LiveTunnel = {
      source: sourceOf(given.remoteAddress),
      open: async (signal) => {
        const opened = await this.link.openStream(String(call), signal);
        return typeof opened !== 'string' || opened === 'refused' ? opened : 'lost';
      },
      close: () => {
        this.link.tell('close', call);
        this.lose(call);
      },
    };
    this.tunnels.set(call, { id, tunnel });
    this.services.live.add(id, tunnel);
    return true;
  }

  private lose(call: number): void {
    const entry = this.tunnels.get(call);
    this.tunnels.delete(call);
    if (entry) this.services.live.lose(entry.id, entry.tunnel);
  }
}
