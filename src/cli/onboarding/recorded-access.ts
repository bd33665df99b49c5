import type { Arbiter, Finding } from '../../../client/umpire.ts';
import { nullIfMissing } from '../failure.ts';
import { hostLabel, type HostLogin, type JumpLogin } from '../hosts/login.ts';
import type { Trust } from '../hosts/trust.ts';
import type { Session } from '../session.ts';
import { aFewAtOnce } from './a-few-at-once.ts';

/** How the user's own `ssh` takes a route of the service. @returns null if the route is a tunnel, or the token may not see it */
export const jumpLoginOf = async ({ umpire }: Session, via: string): Promise<JumpLogin | null> => {
  try {
    const { address, sshPort, credentialId, hostKeyId } = await umpire.jumpHosts.get(via);
    const [{ user }, recorded, { fingerprint, publicKey }] = await Promise.all([
      umpire.credentials.get(credentialId),
      umpire.hostKeys.get(hostKeyId),
      umpire.hostKeys.scan({ address, sshPort }),
    ]);
    const isConfirmed = recorded.status === 'confirmed' && recorded.fingerprint === fingerprint;
    return { user, address, sshPort, publicKey: isConfirmed ? (publicKey ?? undefined) : undefined };
  } catch (thrown) {
    return nullIfMissing(thrown);
  }
};

export type RecordedHost = HostLogin & Pick<Arbiter, 'credentialId' | 'hostKeyId'>;
type Answer = { readonly findings: readonly Finding[] };

/** Adds the service's key to registered hosts that refuse it, such as those where an earlier run failed to add it. */
export class RecordedAccess {
  constructor(
    private readonly session: Session,
    private readonly trust: Trust,
  ) {}

  /** Asks the service something that makes it log in to these hosts, and asks again if one of them had to get the key first. */
  async to<Result extends Answer>(hosts: readonly RecordedHost[], ask: () => Promise<Result>): Promise<Result> {
    const answer = await this.trust.withAccess(hosts, ask);
    const refusing = hosts.filter(({ address }) =>
      answer.findings.some(({ code, subject }) => code === 'ssh_authentication_failed' && subject === address),
    );
    const attempts = await aFewAtOnce(refusing, (host) => this.letIn(host));
    return attempts.includes(true) ? this.trust.withAccess(hosts, ask) : answer;
  }

  /** Only to a host that presents its confirmed key. @returns whether this was the first attempt of this command */
  private async letIn({ address, sshPort, via, credentialId, hostKeyId }: RecordedHost): Promise<boolean> {
    const { umpire, terminal } = this.session;
    const [credential, { status, fingerprint }] = await Promise.all([
      // A customer's token cannot read a credential of the provider.
      umpire.credentials.get(credentialId).catch(() => null),
      umpire.hostKeys.get(hostKeyId),
    ]);
    const jump = via ? await jumpLoginOf(this.session, via) : undefined;
    if (!credential || jump === null || status !== 'confirmed' || fingerprint === null) return false;
    this.trust.add([fingerprint]);
    const host = await this.trust.scan({ user: credential.user, address, sshPort, via, jump });
    if (host?.fingerprint !== fingerprint || this.trust.hasTried(host)) return false;
    terminal.say(`${host.user}@${hostLabel(host)} does not have Umpire's key yet.`);
    await this.trust.letIn(host, credential);
    return true;
  }
}
