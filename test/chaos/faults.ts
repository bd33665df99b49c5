import type { LabHost } from '../lab/host.ts';
import type { FaultName, PlannedFault, Round } from './round.ts';
import type { Site } from './site.ts';

export interface Fault {
  readonly begin: () => Promise<unknown> | void;
  readonly end: () => Promise<unknown> | void;
  /** A host without power has no vote, so it boots before the cluster is split. */
  readonly endsBeforeSplit?: boolean;
}

/** The two sides of the round's link cut and of its split. */
export const halvesOf = ({ nodes }: Site, { half }: Round): [LabHost[], LabHost[]] => [
  nodes.filter((_, index) => half.includes(index)),
  nodes.filter((_, index) => !half.includes(index)),
];

export const namesOf = (hosts: readonly LabHost[]): string[] => hosts.map(({ name }) => name);

export const faultOf = (site: Site, round: Round, planned: PlannedFault): Fault => {
  const { lab, service } = site;
  const node = site.nodes[planned.node];
  if (!node) throw new Error('the cluster has no such node');
  const cut = (one: readonly string[], other: readonly string[]): Fault => ({
    begin: () => lab.partition(one, other),
    end: () => lab.rejoin(one, other),
  });
  const [half, otherHalf] = halvesOf(site, round);
  const faults: Record<FaultName, Fault> = {
    'link-cut': cut(namesOf(half), namesOf(otherHalf)),
    'node-unreachable': cut(['controller'], [node.name]),
    'node-power-cut': powerCut(node),
    'arbiter-power-cut': powerCut(lab.arbiter),
    'new-arbiter-power-cut': powerCut(lab.spareArbiter),
    'old-arbiter-returns': { begin: () => lab.arbiter.powerOn(), end: () => undefined },
    'service-killed': { begin: () => service.kill(), end: () => service.restart() },
    'service-paused': { begin: () => service.signal('SIGSTOP'), end: () => service.signal('SIGCONT') },
  };
  return faults[planned.name];
};

const powerCut = (host: LabHost): Fault => ({
  begin: () => host.powerOff(),
  end: () => host.powerOn(),
  endsBeforeSplit: true,
});
