import type { Cluster, Customer, JumpHost } from '../../../client/umpire.ts';
import { exitCodeOf } from '../command.ts';
import { EXIT, Stop, worstOf, wrongUsage, type ExitCode } from '../exit.ts';
import { failureText } from '../failure.ts';
import { quoted } from '../find.ts';
import { configuredLoginIn, hostLabel, placeOf, type HostLogin, type JumpLogin } from '../hosts/login.ts';
import type { PinnedHost } from '../hosts/own-ssh.ts';
import type { Trust } from '../hosts/trust.ts';
import type { Session } from '../session.ts';
import { table } from '../terminal/terminal.ts';
import { counted } from '../terminal/text.ts';
import { aFewAtOnce } from './a-few-at-once.ts';
import { AdmitNodes, type Discovered } from './admit-nodes.ts';
import { jumpLoginOf, RecordedAccess } from './recorded-access.ts';
import { nameKey, NewRecords, Records, type Wanted } from './records.ts';
import { isRecorded, Survey, type Surveyed } from './survey.ts';

interface Enrolled {
  readonly clusters: readonly Cluster[];
  /** Whether the user was told that a qnetd will be started, and has agreed. */
  readonly mayPrepare: boolean;
  readonly exitCode: ExitCode;
}

interface Purpose {
  /** Only show what was understood. */
  readonly isPlan: boolean;
  readonly willOnboard: boolean;
}

/** The jump host that a cluster is said to be behind: one of its customer's, or a host that is to become one. */
type NamedJumpHost = JumpHost | PinnedHost;

const isNew = (jumpHost: NamedJumpHost | null): jumpHost is PinnedHost => jumpHost !== null && !('id' in jumpHost);

/** Finds the jump hosts that the user names, and puts the nodes behind them. */
class JumpHosts {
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
    const open = () => this.open(jumpHost, isPlan ? undefined : wanted.nodes[0]);
    const jump = (await this.logins.getOrInsertComputed(via, open)) ?? undefined;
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

const understood = (all: readonly Surveyed[], records: Records) => ({
  ...(all.length > 1 ? { from: ({ wanted }: Surveyed) => wanted.where } : {}),
  customer: ({ customer, wanted }: Surveyed) => {
    const namesake = customer ? undefined : records.namesake(wanted.customer);
    return customer?.name ?? `${wanted.customer} (new${namesake ? `, beside "${namesake}"` : ''})`;
  },
  cluster: ({ registered, wanted }: Surveyed) =>
    registered ? `${registered.name} (${registered.state})` : `${wanted.name ?? ''} (new)`.trim(),
  nodes: ({ hosts, registered }: Surveyed) =>
    (registered?.nodes.map(hostLabel) ?? hosts.map((host) => `${host.user}@${hostLabel(host)}`)).join(', '),
  ...(all.some(({ wanted }) => wanted.via) ? { via: ({ wanted }: Surveyed) => wanted.via } : {}),
  arbiter: ({ arbiter }: Surveyed) =>
    isRecorded(arbiter) ? arbiter.name : `${arbiter.user}@${hostLabel(arbiter)} (new)`,
});

/** From addresses to clusters on record, with one question unless further nodes turn up. Running it again continues where it stopped. */
export const enrol = async (
  session: Session,
  trust: Trust,
  wanted: readonly Wanted[],
  { isPlan, willOnboard }: Purpose,
): Promise<Enrolled> => {
  const { terminal } = session;
  const records = await Records.of(session.umpire);
  const survey = new Survey(session, records, trust);
  const newRecords = new NewRecords(session, records, trust);
  const admit = new AdmitNodes(session, records, newRecords, trust);
  const failures: ExitCode[] = [];
  /** In a list, one cluster that fails does not hold up the others. */
  const each = async <From extends { wanted: Wanted }, To>(all: readonly From[], work: (one: From) => Promise<To>) => {
    const results = await aFewAtOnce(all, (one) =>
      work(one).then(
        (result) => [{ ...result, wanted: one.wanted }],
        (thrown: unknown) => {
          if (wanted.length === 1 || exitCodeOf(thrown) === EXIT.unknown) throw thrown;
          terminal.say(`${one.wanted.where}: ${failureText(thrown)}`);
          failures.push(EXIT.no);
          return [];
        },
      ),
    );
    return results.flat();
  };

  const jumpHosts = new JumpHosts(session, trust);
  const routed = await each(
    wanted.map((one) => ({ wanted: one })),
    async (one) => ({ jumpHost: await jumpHosts.of(one.wanted, records.customerOf(one.wanted), isPlan) }),
  );
  await jumpHosts.confirm(routed.map(({ jumpHost }) => jumpHost).filter(isNew));
  const surveyed = await each(routed, async ({ wanted: one, jumpHost: named }) => {
    const jumpHost = isNew(named) ? await newRecords.jumpHost(named, one, records.customerOf(one)) : named;
    return survey.of(jumpHost ? await jumpHosts.behind(jumpHost, one, isPlan) : one);
  });
  const known = surveyed.flatMap(({ registered }) => registered ?? []);
  const unknown = surveyed.filter(({ registered }) => !registered);
  if (isPlan && unknown.length > 0) {
    terminal.list(surveyed, { columns: understood(surveyed, records) });
    return { clusters: [], mayPrepare: false, exitCode: worstOf(failures) };
  }
  if (unknown.length === 0) return { clusters: distinct(known), mayPrepare: false, exitCode: worstOf(failures) };

  terminal.say(table(surveyed, understood(surveyed, records)));
  if (failures.length > 0) terminal.say(`${counted(failures.length, 'entry', 'entries')} above will be left out.`);
  terminal.say(
    `\nUmpire will add its SSH key to these hosts and the other nodes of their clusters${willOnboard ? ', and start a qnetd for the customer on the arbiter' : ''}. No cluster is changed yet.`,
  );
  const hosts = unknown.flatMap(({ arbiter, hosts: nodes }) => (isRecorded(arbiter) ? nodes : [arbiter, ...nodes]));
  if (!(await trust.confirm(hosts))) await session.confirm('Continue?');

  try {
    const discovered = await each(unknown, (one) => admit.discover(one));
    await trust.confirm(discovered.flatMap(({ peers }) => peers)).catch((thrown: unknown) => {
      throw thrown instanceof Stop
        ? new Stop(thrown.exitCode, thrown.code, `${thrown.message} No cluster was registered.`)
        : thrown;
    });
    // Several rows can describe the same cluster. The later ones must find it on record.
    const isFirst = (one: Discovered, at: number): boolean =>
      !discovered.slice(0, at).some((other) => isSameCluster(one, other));
    const rounds = [discovered.filter(isFirst), discovered.filter((one, at) => !isFirst(one, at))];
    const registered = (await aFewAtOnce(rounds, (round) => each(round, (one) => admit.register(one)), 1)).flat();
    const clusters = distinct([...known, ...registered.map(({ wanted: _, ...cluster }) => cluster)]);
    return { clusters, mayPrepare: willOnboard, exitCode: worstOf(failures) };
  } finally {
    await trust.takeBack((host) => newRecords.isInUse(host));
  }
};

const isSameCluster = ({ onboarding: one }: Discovered, { onboarding: other }: Discovered): boolean =>
  one.name === other.name &&
  one.nodes.some(({ fingerprint }) => fingerprint && other.nodes.some((node) => node.fingerprint === fingerprint));

const distinct = (clusters: readonly Cluster[]): Cluster[] => [
  ...new Map(clusters.map((one) => [one.id, one])).values(),
];
