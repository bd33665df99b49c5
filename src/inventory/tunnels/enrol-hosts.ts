import { Injectable, Logger } from '@nestjs/common';
import type { Endpoint } from '../../platform/config/tunnel-config.ts';
import { hashToken } from '../../platform/crypto/token-hash.ts';
import { isDiskFull } from '../../platform/database/constraint.ts';
import { Database } from '../../platform/database/database.ts';
import { DOWNLOAD } from '../../platform/tunnel/answer-proof.ts';
import type { ListenerAnswer } from '../../platform/tunnel/listener/messages.ts';
import type { LiveTunnels } from '../../platform/tunnel/live-tunnels.ts';
import type { InvitedHost } from '../../platform/tunnel/serve-listener.ts';
import { REFUSED, TRY_AGAIN, RecordEnrolment, WITHDRAWN, accepted, refusal } from './record-enrolment.ts';
import { InvitationsStore } from './invitations.store.ts';
import { isReusable, parseReport } from './rules/enrolment.ts';
import { TryLogin } from './try-login.ts';
import type { InvitationLine } from './tunnel.entity.ts';
import { TunnelsStore } from './tunnels.store.ts';

const WAIT_MS = 20_000;

const DISK_FULL = refusal("The disk of Umpire's server is full. Run the command again when it has room.");
const FAULT = refusal('Umpire could not answer; its log says why. Run the command again when that is repaired.');

/** Answers the commands of an invited host: `download`, `check`, `enrol` and `wait`. See `scripts/enrol.sh`. */
@Injectable()
export class EnrolHosts {
  private readonly log = new Logger('tunnels');

  constructor(
    private readonly database: Database,
    private readonly tunnels: TunnelsStore,
    private readonly invitations: InvitationsStore,
    private readonly enrolment: RecordEnrolment,
    private readonly login: TryLogin,
  ) {}

  /** Also for a token that is spent, revoked or has expired, so that its owner can be told. */
  async isInvited(user: string): Promise<boolean> {
    const { read } = this.database;
    return Boolean(
      (await this.invitations.findLine(read, hashToken(user))) ?? (await this.invitations.findScript(read, user)),
    );
  }

  /** Also after a fault of our own, because `ssh` would only say that the connection was closed. */
  async answer(host: InvitedHost, command: string, server: Endpoint, live: LiveTunnels): Promise<ListenerAnswer> {
    let line: InvitationLine | null = null;
    const withCode = (answer: ListenerAnswer, exitCode: number): ListenerAnswer =>
      line && isReusable(line) && !answer.ok ? { exitCode, ...answer } : answer;
    try {
      if (command === DOWNLOAD) return await this.download(host.token);
      line = await this.invitations.findLine(this.database.read, hashToken(host.token));
      return withCode(line ? await this.run(line, host, command, server, live) : refusal(WITHDRAWN), REFUSED);
    } catch (thrown) {
      this.log.error(thrown);
      return withCode(isDiskFull(thrown) ? DISK_FULL : FAULT, TRY_AGAIN);
    }
  }

  private async download(id: string): Promise<ListenerAnswer> {
    const script = await this.invitations.findScript(this.database.read, id);
    return script ? accepted(script.text) : refusal(WITHDRAWN);
  }

  private async run(
    line: InvitationLine,
    host: InvitedHost,
    command: string,
    server: Endpoint,
    live: LiveTunnels,
  ): Promise<ListenerAnswer> {
    const enrolled = await this.tunnels.withKey(this.database.read, host.fingerprint);
    // It has enrolled, so a line that was revoked or has expired since must not make it report a failure.
    if (command === 'wait' && enrolled?.customerId === line.customerId) {
      live.endSetup(enrolled.id);
      await live.arrival(enrolled.id, AbortSignal.timeout(WAIT_MS));
      if (live.stateOf(enrolled.id) === 'absent') return refusal('The tunnel has not come up.');
      const failure = await this.login.afterSetup(enrolled);
      return failure ? refusal(`The tunnel is open, but Umpire cannot log in (${failure.code}).`) : accepted();
    }
    if (command === 'check') {
      const flaw = await this.enrolment.check(host, line);
      return flaw === null ? accepted() : refusal(flaw);
    }
    const report = parseReport(command);
    if (!report) return refusal('Umpire does not understand the name, address or port that this host reports.');
    return this.enrolment.run({ host, report, server, live }, line);
  }
}
