import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import type { Endpoint } from '../../platform/config/tunnel-config.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { retryIfDuplicate } from '../../platform/database/constraint.ts';
import { Database, type Session, type Transaction } from '../../platform/database/database.ts';
import type { ListenerAnswer } from '../../platform/tunnel/listener/messages.ts';
import type { LiveTunnels } from '../../platform/tunnel/live-tunnels.ts';
import type { InvitedHost } from '../../platform/tunnel/serve-listener.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import type { SshCredential } from '../hosts/ssh-credential.entity.ts';
import { SshCredentials } from '../hosts/ssh-credentials.ts';
import { knownHosts } from './enrolment-texts.ts';
import { InvitationsStore } from './invitations.store.ts';
import {
  flawOfKey,
  flawOfLine,
  flawOfOwners,
  isApproved,
  isFurtherHost,
  isReusable,
  isSameHost,
  spendsLine,
  type HostReport,
} from './rules/enrolment.ts';
import { TryLogin } from './try-login.ts';
import { keysIn, TunnelKeys } from './tunnel-keys.ts';
import { calling, type InvitationLine, type Tunnel } from './tunnel.entity.ts';
import { TunnelsStore } from './tunnels.store.ts';
import type { Finding } from '../../kernel/finding.ts';
import { withoutMapping } from '../../kernel/ip-address.ts';

/** The exit codes of a reusable command, as in `scripts/enrol.sh`. */
export const TRY_AGAIN = 75;
export const REFUSED = 77;
const UNSUITABLE = 78;

const KEY_REFUSED = [
  "If a configuration tool manages root's authorized_keys, let it keep Umpire's line.",
  'To add that again, your provider runs "umpire invite --cluster", or the command that "umpire status" shows.',
];

/** It gives only the code of any other failure, because the message may name a jump host. */
export const lockedOut = (hostname: string, { code }: Finding): ListenerAnswer =>
  code === 'ssh_authentication_failed'
    ? { ok: false, text: [`${hostname} refuses Umpire's SSH key.`, ...KEY_REFUSED].join('\n'), exitCode: UNSUITABLE }
    : { ok: false, text: `Umpire cannot log in to ${hostname} (${code}). Is sshd running?`, exitCode: TRY_AGAIN };

const AS_SERVICE = { scope: EVERYTHING, actor: THE_SERVICE };

export const WITHDRAWN = 'This invitation no longer exists.';
const STILL_UNUSED = 'It had connected before, so this command is still unused. Run it on a node that has not.';
const REGISTERED = [
  'Umpire already has a host with this SSH host key.',
  'If this host is a clone of that one, it needs SSH host keys of its own.',
];

/** A stranger may have a reusable command, so its answers name no customer. */
const waits = (hostname: string): string =>
  `${hostname} has connected. Its cluster stays as it is until your provider approves it.`;

export const refusal = (text: string): ListenerAnswer => ({ ok: false, text });
export const accepted = (...lines: readonly string[]): ListenerAnswer => ({ ok: true, text: lines.join('\n') });
const unchanged = (...notes: readonly string[]): ListenerAnswer =>
  accepted('unchanged', ...notes, 'Nothing was changed.');

interface Call {
  readonly host: InvitedHost;
  readonly report: HostReport;
  /** The present address of the tunnel server. */
  readonly server: Endpoint;
  readonly live: LiveTunnels;
  readonly isLockedOut?: boolean;
}

/** What is on record about a host that calls. */
interface Known {
  readonly enrolled: Tunnel | null;
  /** Whether it has a tunnel that works, and has used a reusable command. It is then left as it is. */
  readonly isSetUp: boolean;
  /** See `flawOfOwners`. */
  readonly owners: readonly (string | null)[];
  /** Why it cannot enrol. */
  readonly flaw: string | null;
}

/** Gives a host that has run a line its tunnel, or refuses it. */
@Injectable()
export class RecordEnrolment {
  constructor(
    private readonly database: Database,
    private readonly tunnels: TunnelsStore,
    private readonly invitations: InvitationsStore,
    private readonly keys: TunnelKeys,
    private readonly login: TryLogin,
    private readonly hosts: HostsStore,
    private readonly credentials: SshCredentials,
    private readonly customers: CustomersStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** Why this host cannot use the line, as far as its key tells; null if it can. */
  async check({ fingerprint }: InvitedHost, line: InvitationLine): Promise<string | null> {
    const { read } = this.database;
    const owners = await this.hosts.ownersOfKeys(read, [fingerprint]);
    // A registered host may need nothing, and is then not refused.
    const mayBeSetUp = isReusable(line) && owners.length > 0;
    const flaw = mayBeSetUp ? null : flawOfLine(line, await this.tunnels.withKey(read, fingerprint), this.clock.now());
    return flaw ?? flawOfOwners(line, owners);
  }

  async run(call: Call, line: InvitationLine): Promise<ListenerAnswer> {
    const { enrolled, isSetUp, owners, flaw } = await this.lookUp(this.database.read, call, line);
    // A management tool runs the line again and again, also on nodes that Umpire reaches in another way, and after it has expired.
    const isRegistered = isReusable(line) && !enrolled && owners.length > 0 && flawOfOwners(line, owners) === null;
    const failure = isSetUp || isRegistered ? await this.login.asUsual(call.host.fingerprint, enrolled) : null;
    if (isRegistered || (isSetUp && isApproved(enrolled))) {
      // The key is not added again, because it may have been restricted, or removed on purpose.
      if (failure) return lockedOut(call.report.hostname, failure);
      return unchanged(...(isRegistered ? REGISTERED : [`${call.report.hostname} is already set up.`]));
    }
    if (flaw !== null) return refusal(flaw);
    const checked = { ...call, isLockedOut: failure !== null };
    const credential = await this.credentials.ofCustomer(AS_SERVICE, line.customerId, 'root');
    return retryIfDuplicate(() => this.database.write((tx) => this.enrol(tx, checked, line.tokenHash, credential)));
  }

  private async lookUp(
    session: Session,
    { host, report, live, isLockedOut }: Call,
    line: InvitationLine,
  ): Promise<Known> {
    const stored = await this.tunnels.withKey(session, host.fingerprint);
    const enrolled = stored && {
      ...stored,
      wasUsed: stored.wasUsed || (await this.tunnels.isInUse(session, stored.id)),
    };
    // With keys that it has not proven, a stranger could ask whose hosts they are.
    const keys = [host.fingerprint, ...(isReusable(line) ? [] : report.hostKeys)];
    const owners = await this.hosts.ownersOfKeys(session, keys);
    const isConnected = enrolled !== null && live.stateOf(enrolled.id) !== 'absent';
    const flaw =
      flawOfLine(line, enrolled, this.clock.now()) ??
      flawOfOwners(line, owners) ??
      flawOfKey(line, enrolled, report, isConnected);
    const isCurrent =
      isApproved(enrolled) || (enrolled?.reading?.cluster !== null && enrolled?.sshPort === report.sshPort);
    const works = isConnected && !isLockedOut && isSameHost(line, enrolled, report) && isCurrent;
    return { enrolled, isSetUp: isReusable(line) && works, owners, flaw };
  }

  /** Spends the token in the transaction that records the key. */
  private async enrol(
    tx: Transaction,
    call: Call,
    tokenHash: string,
    credential: SshCredential,
  ): Promise<ListenerAnswer> {
    const line = await this.invitations.holdLine(tx, tokenHash);
    if (!line) return refusal(WITHDRAWN);
    const { enrolled, isSetUp, flaw } = await this.lookUp(tx, call, line);
    if (flaw !== null) return refusal(flaw);
    const { customerId, invitationId } = line;
    const { hostname, address, sshPort } = call.report;
    const { fingerprint, remoteAddress } = call.host;
    const id = enrolled?.id ?? randomUUIDv7();
    // Before the commit, because a tunnel from an earlier line may be connected already, or call at any moment.
    if (!isSetUp) call.live.beginSetup(id);
    const waitsUntil = isReusable(line) && !isApproved(enrolled) ? line.expiresAt : null;
    const invited = { invitationId, outsideAddress: withoutMapping(remoteAddress), waitsUntil, isSuspended: false };
    const setUp = {
      hostname,
      address,
      sshPort,
      credentialId: credential.id,
      enrolledAt: this.clock.now(),
      reading: null,
      ...calling(line.server ?? call.server),
    };
    if (enrolled)
      await this.tunnels.update(tx, id, { ...invited, ...(!isSetUp && setUp), version: enrolled.version + 1 });
    else
      await this.tunnels.insert(tx, { ...invited, ...setUp, id, customerId, fingerprint, wasUsed: false, version: 1 });
    const notes = await this.spend(tx, line, id, enrolled, hostname);
    const data = { tunnelId: id, invitationId, name: hostname, fingerprint, remoteAddress };
    if (!isSetUp || isFurtherHost(line, enrolled))
      await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'tunnel.enrolled', data });
    if (isSetUp) return unchanged(...notes);
    // The script has those of the day on which the invitation was made.
    const serverKeys = keysIn(await this.keys.all(tx)).map(({ publicKey }) => publicKey);
    return accepted(id, credential.publicKey, knownHosts(serverKeys), ...notes);
  }

  /** @returns what the person at the node is told */
  private async spend(
    tx: Transaction,
    line: InvitationLine,
    tunnelId: string,
    enrolled: Tunnel | null,
    hostname: string,
  ): Promise<string[]> {
    if (isReusable(line)) {
      if (isFurtherHost(line, enrolled)) await this.invitations.countHost(tx, line);
      return [isApproved(enrolled) ? `${hostname} has connected again.` : waits(hostname)];
    }
    const isSpent = line.tunnelId !== null || spendsLine(line, enrolled);
    if (isSpent) await this.invitations.spendLine(tx, line.tokenHash, tunnelId);
    const customer = await this.customers.find(tx, EVERYTHING, line.customerId);
    return [`${hostname} has connected for the customer "${customer?.name}".`, ...(isSpent ? [] : [STILL_UNUSED])];
  }
}
