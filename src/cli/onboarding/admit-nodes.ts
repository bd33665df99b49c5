import type { Cluster, Onboarding, OnboardingInput } from '../../../client/umpire.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { placeOf, placesOf, type HostLogin } from '../hosts/login.ts';
import type { PinnedHost } from '../hosts/own-ssh.ts';
import type { Trust } from '../hosts/trust.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { aFewAtOnce } from './a-few-at-once.ts';
import type { NewRecords, Records } from './records.ts';
import { hasOtherName, isRecorded, type Surveyed } from './survey.ts';

/** An onboarding whose first node has described its cluster. */
export interface Discovered {
  readonly onboarding: Onboarding;
  /** The nodes that the user named. */
  readonly hosts: readonly PinnedHost[];
  /** The other nodes, which the first one vouches for. */
  readonly peers: readonly PinnedHost[];
}

const without = <Node extends HostLogin>(nodes: readonly Node[], others: readonly HostLogin[]): Node[] =>
  nodes.filter((node) => !others.some((other) => placeOf(other) === placeOf(node)));

const fingerprintsOf = (hosts: readonly PinnedHost[]): string[] => hosts.map(({ fingerprint }) => fingerprint);

const refusalOf = ({ findings, unconfirmedKeys: [key] }: Onboarding): Stop => {
  if (key && findings.every(({ severity }) => severity !== 'error'))
    return new Stop(EXIT.no, 'host_key_unconfirmed', `${key.address} now presents ${key.fingerprint}. Compare it.`);
  return new Stop(EXIT.no, 'refused', findingsText(findings), findings);
};

/** Gives an onboarding what only the user has, until its cluster is registered: compared host keys, and logins of their own. */
export class AdmitNodes {
  private readonly shown = new Set<string>();

  constructor(
    private readonly session: Session,
    private readonly records: Records,
    private readonly newRecords: NewRecords,
    private readonly trust: Trust,
  ) {}

  async discover({ wanted, hosts, ...surveyed }: Surveyed): Promise<Discovered> {
    const [{ user, address, alias, jump }] = hosts as [PinnedHost];
    const { id: customerId } = await this.newRecords.customer(wanted, surveyed.customer);
    const arbiter = isRecorded(surveyed.arbiter) ? surveyed.arbiter : await this.newRecords.arbiter(surveyed.arbiter);
    const credential = wanted.credential && this.records.credentialFor(customerId, user, wanted.credential);
    const begun = await this.session.umpire.onboardings.create({
      customerId,
      arbiterId: arbiter.id,
      nodes: placesOf(hosts),
      hostKeys: fingerprintsOf(hosts),
      ...(credential ? { credentialId: credential.id } : { user }),
    });
    await this.letIn(hosts, begun);
    const onboarding = await this.trust.withAccess(hosts, () => this.next(begun, { stopAfter: 'discovery' }));
    const { name, nodes, findings } = onboarding;
    if (name === null) throw refusalOf(onboarding);
    if (hasOtherName(wanted, name))
      throw wrongUsage(
        `The cluster of ${address} is called "${name}", not "${wanted.name ?? ''}". Correct the name or the address.`,
      );
    const obstacle = findings.find(({ severity }) => severity === 'error');
    if (obstacle) throw new Stop(EXIT.no, obstacle.code, obstacle.message);
    const peers = await Promise.all(without(nodes, hosts).map((node) => this.pin(node, { user, alias, jump })));
    return { onboarding, hosts, peers: peers.flat() };
  }

  /** For after the user has confirmed the keys of the peers. */
  async register({ onboarding, hosts, peers }: Discovered): Promise<Cluster> {
    await this.letIn(peers, onboarding);
    const hostKeys = fingerprintsOf(peers.filter((host) => this.trust.has(host)));
    const registered = await this.next(onboarding, { hostKeys, stopAfter: 'registration' });
    if (registered.clusterId === null) throw refusalOf(registered);
    // If a peer turned out to be a clone, the service has found the real node at another address, with the same host key.
    const moved = peers.length > 0 ? without(registered.nodes, [...hosts, ...peers]) : [];
    const [{ user, jump }] = hosts as [PinnedHost];
    await aFewAtOnce(moved, async ({ address, sshPort, via }) => {
      const host = await this.trust.scan({ user, address, sshPort, via, jump });
      if (host && fingerprintsOf(peers).includes(host.fingerprint)) await this.letIn([host], registered);
    });
    // The user may have named a node by a second address.
    this.newRecords.use([...hosts, ...registered.nodes]);
    return this.session.umpire.clusters.get(registered.clusterId);
  }

  private async next(before: Onboarding, input: OnboardingInput): Promise<Onboarding> {
    const onboarding = await this.session.umpire.onboardings.continue(before, { ...input, acceptUnreachedNodes: true });
    for (const { code, message } of onboarding.findings) {
      if (code !== 'stranger_at_address' || this.shown.has(message)) continue;
      this.shown.add(message);
      this.session.terminal.say(message);
    }
    return onboarding;
  }

  private async letIn(hosts: readonly PinnedHost[], { login }: Onboarding): Promise<void> {
    if (login) await aFewAtOnce(hosts, (host) => this.trust.letIn(host, login));
  }

  /** @returns nothing unless the node presents the key that was vouched for */
  private async pin(
    { address, sshPort, via, fingerprint, confirmed }: Onboarding['nodes'][number],
    like: Pick<HostLogin, 'user' | 'alias' | 'jump'>,
  ): Promise<PinnedHost[]> {
    if (fingerprint === null) return [];
    if (confirmed) this.trust.add([fingerprint]);
    const host = await this.trust.scan({ ...like, address, sshPort, via });
    return host?.fingerprint === fingerprint ? [host] : [];
  }
}
