import { Inject, Injectable, Logger } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import type { Endpoint } from '../../platform/config/tunnel-config.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { hashToken } from '../../platform/crypto/token-hash.ts';
import { isDiskFull, retryIfDuplicate } from '../../platform/database/constraint.ts';
import { Database, type Session, type Transaction } from '../../platform/database/database.ts';
import type { Answer } from '../../platform/tunnel/listener/messages.ts';
import type { LiveTunnels } from '../../platform/tunnel/live-tunnels.ts';
import type { InvitedHost } from '../../platform/tunnel/serve-listener.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import type { SshCredential } from '../hosts/ssh-credential.entity.ts';
import { SshCredentials } from '../hosts/ssh-credentials.ts';
import { enrolmentScript } from './enrolment-texts.ts';
import { OwnServer } from './own-server.ts';
import { flawOfKey, flawOfLine, flawOfOwners, parseReport, spendsLine, type HostReport } from './rules/enrolment.ts';
import { keysIn, TunnelKeys } from './tunnel-keys.ts';
import { calling, type InvitationLine } from './tunnel.entity.ts';
import { TunnelsStore } from './tunnels.store.ts';

const WAIT_MS = 20_000;
const AS_SERVICE = { scope: EVERYTHING, actor: THE_SERVICE };

const STILL_UNUSED = 'It had called in before, so this line is still unused. Run it on a node that has not.';

const refusal = (text: string): Answer => ({ ok: false, text });
const WITHDRAWN = refusal('This invitation no longer exists.');
const DISK_FULL = refusal("The disk of Umpire's server is full. Run the line again when it has room.");
const FAULT = refusal('Umpire could not answer; its log says why. Run the line again when that is repaired.');

/** Answers the three commands of an invited host: `script`, `enrol` and `wait`. See `scripts/enrol.sh`. */
@Injectable()
export class EnrolHosts {
  private readonly log = new Logger('tunnels');

  constructor(
    private readonly database: Database,
    private readonly store: TunnelsStore,
    private readonly keys: TunnelKeys,
    private readonly ownServer: OwnServer,
    private readonly hosts: HostsStore,
    private readonly credentials: SshCredentials,
    private readonly customers: CustomersStore,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** Also for a token that is spent, revoked or has expired, so that its owner can be told. */
  async isInvited(token: string): Promise<boolean> {
    return (await this.store.findLine(this.database.read, hashToken(token))) !== null;
  }

  /** Also after a fault of our own, because `ssh` would only say that the connection was closed. */
  answer(host: InvitedHost, command: string, server: Endpoint, live: LiveTunnels): Promise<Answer> {
    return this.run(host, command, server, live).catch((thrown: unknown) => {
      this.log.error(thrown);
      return isDiskFull(thrown) ? DISK_FULL : FAULT;
    });
  }

  private async run(host: InvitedHost, command: string, server: Endpoint, live: LiveTunnels): Promise<Answer> {
    const line = await this.store.findLine(this.database.read, hashToken(host.token));
    if (!line) return WITHDRAWN;
    const enrolled = await this.store.withKey(this.database.read, host.fingerprint);
    // It has enrolled, so a line that was revoked or has expired since must not make it report a failure.
    if (command === 'wait' && enrolled?.customerId === line.customerId) {
      live.endSetup(enrolled.id);
      await live.arrival(enrolled.id, AbortSignal.timeout(WAIT_MS));
      return live.stateOf(enrolled.id) === 'absent' ? refusal('The tunnel has not come up.') : { ok: true, text: '' };
    }
    const flaw =
      flawOfLine(line, enrolled, this.clock.now()) ??
      (await this.flawOfHost(this.database.read, line, [host.fingerprint]));
    if (flaw !== null) return refusal(flaw);
    if (command === 'script') return this.script(server, host.token);
    const report = parseReport(command);
    if (!report) return refusal('Umpire does not understand the name, address or port that this host reports.');
    const credential = await this.credentials.ofCustomer(AS_SERVICE, line.customerId, 'root');
    return retryIfDuplicate(() => this.database.write((tx) => this.enrol(tx, host, report, credential, server, live)));
  }

  private async script(server: Endpoint, token: string): Promise<Answer> {
    const publicKeys = keysIn(await this.keys.all(this.database.read)).map((key) => key.publicKey);
    const processName = await this.ownServer.processName();
    return { ok: true, text: enrolmentScript({ server, publicKeys, token, processName }) };
  }

  private async flawOfHost(
    session: Session,
    line: InvitationLine,
    hostKeys: readonly string[],
  ): Promise<string | null> {
    return flawOfOwners(line, await this.hosts.ownersOfKeys(session, hostKeys));
  }

  /** Spends the token in the transaction that records the key. */
  private async enrol(
    tx: Transaction,
    { token, fingerprint, remoteAddress }: InvitedHost,
    report: HostReport,
    { id: credentialId, publicKey }: SshCredential,
    server: Endpoint,
    live: LiveTunnels,
  ): Promise<Answer> {
    const now = this.clock.now();
    const line = await this.store.holdLine(tx, hashToken(token));
    if (!line) return WITHDRAWN;
    const enrolled = await this.store.withKey(tx, fingerprint);
    const flaw =
      flawOfLine(line, enrolled, now) ??
      (await this.flawOfHost(tx, line, [fingerprint, ...report.hostKeys])) ??
      flawOfKey(line, enrolled, report);
    if (flaw !== null) return refusal(flaw);
    const { customerId, invitationId } = line;
    const { hostname, address, sshPort } = report;
    const id = enrolled?.id ?? randomUUIDv7();
    // Before the commit, because a tunnel from an earlier line may be connected already, or call at any moment.
    live.beginSetup(id);
    const values = { invitationId, hostname, address, sshPort, credentialId, enrolledAt: now, ...calling(server) };
    if (enrolled) await this.store.update(tx, id, { ...values, version: enrolled.version + 1 });
    else await this.store.insert(tx, { ...values, id, customerId, fingerprint, wasUsed: false, version: 1 });
    const isSpent = line.tunnelId !== null || spendsLine(line, enrolled);
    if (isSpent) await this.store.spendLine(tx, line.tokenHash, id);
    const data = { tunnelId: id, invitationId, name: hostname, fingerprint, remoteAddress };
    await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'tunnel.enrolled', data });
    const customer = await this.customers.find(tx, EVERYTHING, customerId);
    const notes = [
      `${hostname} has called in for the customer "${customer?.name}".`,
      ...(isSpent ? [] : [STILL_UNUSED]),
    ];
    return { ok: true, text: [id, publicKey, ...notes].join('\n') };
  }
}
