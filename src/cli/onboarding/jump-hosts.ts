import type { Customer, JumpHost } from '../../../client/umpire.ts';
import { wrongUsage } from '../exit.ts';
import { quoted } from '../find.ts';
import { hostLabel, placeOf, type JumpLogin, type HostLogin } from '../hosts/login.ts';
import type { PinnedHost } from '../hosts/own-ssh.ts';
import { configuredLoginIn } from '../hosts/ssh-config.ts';
import type { Trust } from '../hosts/trust.ts';
import type { Session } from '../session.ts';
import { jumpLoginOf } from './jump-logins.ts';
import { RecordedAccess } from './recorded-access.ts';
import { nameKey } from './records.ts';
import type { Wanted } from './survey.ts';

/** The jump host that a cluster is said to be behind: one of its customer's, or a host that is to become one. */
export type NamedJumpHost = JumpHost | PinnedHost;

export const isNew = (jumpHost: NamedJumpHost | null): jumpHost is PinnedHost =>
  jumpHost !== null && !('id' in jumpHost);

/** Finds the jump hosts that the user names, and puts the nodes behind them. */
export class JumpHosts {
  private readonly logins = new Map<string, Promise<JumpLogin | null>>();
  private recorded?: Promise<JumpHost[]>;

  constructor(
    private readonly session: Session,
    private readonly trust: Trust,
  ) {}

  /** By its name or its address. @returns null if none is named */
  async of(wanted: Wanted, customer: Customer | undefined, isPlan: boolean): Promise<NamedJumpHost | null> {
    const { via: text } = wanted;
    if (text === undefined) return null;
    const all = await (this.recorded ??= Array.fromAsync(this.session.umpire.jumpHosts.all()));
    const own = all.filter(({ customerId }) => customerId === customer?.id);
    const login = configuredLoginIn(text);
    const known =
      own.find(({ id, name }) => id === text || nameKey(name) === nameKey(text)) ??
      own.find((one) => login && placeOf(one) === placeOf(login));
    if (known) return known;
    const unknown = `"${wanted.customer}" has no jump host "${text}"`;
    if (!login) throw wrongUsage(`${unknown}. For a new one, give its address.`);
    if (isPlan)
      throw wrongUsage(
        `${unknown} yet, so its nodes cannot be read. Leave out --plan, or first run: umpire add jump-host ${quoted(text)} --customer ${quoted(wanted.customer)}`,
      );
    this.trust.add(wanted.hostKeys ?? []);
    const host = await this.trust.scan(login);
    if (!host) throw wrongUsage(`${unknown}, and Umpire gets no answer from SSH there.`);
    return host;
  }

  /** One question for all that are new. It comes first, because nothing is known of the nodes until the service can get through. */
  async confirm(hosts: readonly PinnedHost[]): Promise<void> {
    if (hosts.length === 0) return;
    const logins = new Set(hosts.map((host) => `${host.user}@${hostLabel(host)}`));
    this.session.terminal.say(`To reach the nodes, Umpire will add its SSH key to ${[...logins].join(', ')}.`);
    if (!(await this.trust.confirm(hosts)))
      await this.session.confirm(`Use ${logins.size > 1 ? 'them as jump hosts' : 'it as a jump host'}?`);
  }

  async behind(jumpHost: JumpHost, wanted: Wanted, isPlan: boolean): Promise<Wanted> {
    const { id: via } = jumpHost;
    if (!this.logins.has(via)) this.logins.set(via, this.open(jumpHost, isPlan ? undefined : wanted.nodes[0]));
    const jump = (await this.logins.get(via)) ?? undefined;
    return { ...wanted, nodes: wanted.nodes.map((node) => ({ ...node, via, jump })) };
  }

  /** @param node if given, the service tries to get through to it, and gets its key added to the jump host if that refuses it */
  private async open(jumpHost: JumpHost, node: HostLogin | undefined): Promise<JumpLogin | null> {
    const { session, trust } = this;
    if (node)
      await new RecordedAccess(session, trust).to([jumpHost], async () => {
        const { address, sshPort } = node;
        const { finding } = await session.umpire.hostKeys.scan({ address, sshPort, via: jumpHost.id });
        if (finding?.code !== 'jump_host_failed') return { findings: [] };
        return { findings: [{ ...finding, code: String(finding.params['reason']), subject: jumpHost.address }] };
      });
    return jumpLoginOf(session, jumpHost.id);
  }
}
