import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { arbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
import type { Sections } from '../../../corosync/facts/sections.ts';
import { nodeFacts } from '../../../corosync/facts/node-facts.ts';
import type { ArbiterFound, ClusterSituation, NodeFound, Found } from '../../rules/gates/situation.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import type { Clock, Instant } from '../../../kernel/time.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Device } from '../../../votes/rules/arithmetic.ts';
import type { PlanRequest } from '../job-kind.ts';
import { gatherFacts } from './gather-facts.ts';
import { caPem, type CaPem } from '../../../certificates/authorities.ts';
import type { CertificateAuthority } from '../../../certificates/certificate.entity.ts';
import { databaseUnreadable, seenCertificates } from '../../../certificates/seen-certificates.ts';
import type { CaStanding } from '../../../certificates/rules/rollover-authority.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { voteAddressOf, votePortOf } from '../../../inventory/arbiters/rules/vote-address.ts';

type OpenHost = PlanRequest<unknown>['openHost'];

/** Gathers facts about these nodes in parallel. @param arbiter by default the one that their device uses */
export const probeNodes = (
  nodes: readonly Node[],
  openHost: OpenHost,
  clock: Clock,
  arbiter?: Arbiter,
): Promise<NodeFound[]> =>
  Promise.all(
    nodes.map(async ({ id, address, via }) => ({
      id,
      address,
      isRouted: via !== null,
      found: await gatherFacts(
        openHost(id, address),
        SCRIPTS.gatherNode,
        clock,
        (sections, at) => nodeFacts(sections, at, address),
        arbiter ? [voteAddressOf(arbiter)] : [],
      ),
    })),
  );

/** Gathers facts about an arbiter and one of its qnetd instances. */
export const probeArbiter = async (
  arbiter: Arbiter,
  instance: QnetdInstance,
  openHost: OpenHost,
  clock: Clock,
): Promise<ArbiterFound> => {
  const { id, name } = arbiter;
  const place = placeOf(instance);
  const read = (sections: Sections, at: Instant) => arbiterFacts(sections, at, name);
  const found = await gatherFacts(openHost(id, arbiter.address), SCRIPTS.gatherArbiter, clock, read, [place.key]);
  const address = voteAddressOf(arbiter);
  return { id, name, address, port: votePortOf(instance), prepared: instance.state === 'prepared', place, found };
};

/** Gathers facts about a cluster and its arbiter. @param nodes the nodes to contact, unless it is all of them */
export const probeCluster = async (
  { target: { arbiter, instance }, openHost }: Pick<PlanRequest<unknown>, 'target' | 'openHost'>,
  { name, kind, state, device, nodes: all }: ClusterWithNodes,
  clock: Clock,
  nodes: readonly Node[] = all,
): Promise<ClusterSituation & { readonly device: Device | null }> => {
  const [found, seen] = await Promise.all([
    probeNodes(nodes, openHost, clock, arbiter),
    probeArbiter(arbiter, instance, openHost, clock),
  ]);
  return {
    cluster: { name, kind, onboarded: state === 'onboarded' },
    nodes: found,
    arbiter: seen,
    device,
  };
};

/** A host and one of its NSS databases. */
interface Host extends Pick<CaStanding, 'id' | 'subject'> {
  readonly database: string;
}

/** How the databases of these hosts trust a CA. Hosts that cannot be checked become findings. */
export const probeCaTrust = async (
  hosts: readonly Host[],
  ca: CertificateAuthority | null,
  openHost: OpenHost,
  clock: Clock,
): Promise<{ readonly standing: readonly CaStanding[]; readonly findings: readonly Finding[] }> => {
  const probed = await Promise.all(
    ca === null ? [] : hosts.map((host) => probeTrustOn(host, caPem(ca), openHost, clock)),
  );
  return {
    standing: probed.flatMap((found) => ('facts' in found ? [found.facts] : [])),
    findings: probed.flatMap((found) => ('unreachable' in found ? [found.unreachable] : [])),
  };
};

const probeTrustOn = async (
  { id, subject, database }: Host,
  { nickname, sha256 }: CaPem,
  openHost: OpenHost,
  clock: Clock,
): Promise<Found<CaStanding>> => {
  // An arbiter has as few certificates with this nickname as a node, so it can be read like one.
  const read = (sections: Sections) => seenCertificates(sections, 'node');
  const found = await gatherFacts(openHost(id, subject), SCRIPTS.gatherCertificates, clock, read, [database, nickname]);
  if ('unreachable' in found) return found;
  if (found.facts === null) return { unreachable: databaseUnreadable(subject) };
  const ca = found.facts.find(({ description }) => description.sha256 === sha256);
  return { facts: { id, subject, trust: ca?.trust ?? null } };
};
