import type { Arbiter, Site } from '../../quiet/fleet.ts';
import type { Node } from '../model/node.ts';
import type { Site as ModelSite } from '../model/site.ts';
import type { Topic } from './claims.ts';
import * as sight from './sight.ts';
import type { Sampler, Spans } from './spans.ts';

/* What people must hear of, and when. The seconds are those of "When you get a message" in docs/how-to/alerts.md. */

export interface Cause {
  readonly name: string;
  readonly site: Site;
  /** A message tells of it with one of these, about one of these hosts. */
  readonly topics: readonly Topic[];
  readonly hosts: readonly string[];
  /** The provider has also heard of it from a command that starts this. */
  readonly unit?: string | undefined;
  readonly lasts: Spans;
  /** While it lasts, and some host could show it. */
  readonly shows: Spans;
  readonly dueSeconds: number;
  /** It is the same for other sites. */
  readonly isShared: boolean;
}

interface Definition {
  readonly isShared?: true;
  readonly unit?: string;
  readonly topics: readonly Topic[];
  readonly dueSeconds: number;
  readonly lasts: () => boolean;
  readonly shows: () => boolean;
}

/** Until then, a node that has booted may still find its peer. */
const JOINING_MS = 30_000;

const AWAY: readonly Topic[] = ['down', 'shut down', 'cut off'];
const NO_VOTE: readonly Topic[] = [...AWAY, 'no corosync', 'no device', 'waits', 'not connected', 'dark', 'no tunnel'];
const UNSEEN: readonly Topic[] = ['dark', 'unreachable', 'no tunnel', 'no sshd', 'no key'];

const ofNode = (node: Node): Record<string, Definition> => {
  const { site, peer } = node;
  const isListable = (): boolean =>
    sight.isArbiterReadable(site) && sight.qnetdRuns(site) && (sight.isReadable(peer) || sight.isConnected(peer));
  return {
    crash: {
      topics: AWAY,
      dueSeconds: 90,
      lasts: () => sight.hasVanished(node),
      shows: () => sight.hasWitness(node) && !sight.seemsStopped(node) && Date.now() - peer.boot.start > JOINING_MS,
    },
    absence: {
      topics: NO_VOTE,
      dueSeconds: 660,
      lasts: () => node.corosync === null,
      shows: () => sight.hasWitness(node),
    },
    'stopped daemon': {
      topics: NO_VOTE,
      dueSeconds: 180,
      lasts: () => node.isOn && node.device === null,
      shows: () => sight.isReadable(node) || (Boolean(node.corosync?.peer) && isListable()),
    },
    'lost access': {
      topics: [...UNSEEN, ...AWAY],
      dueSeconds: 240,
      lasts: () => node.isOn && !(sight.hasWay(node) && sight.letsIn(node)),
      // If no node answers, the whole site is unreachable, which is another cause.
      shows: () =>
        sight.isWatching(site) && site.nodes.some(sight.answers) && (sight.answers(node) || !sight.seemsStopped(node)),
    },
  };
};

const ofSite = (site: ModelSite): Record<string, Definition> => {
  const { nodes } = site;
  const isWatching = (): boolean => sight.isWatching(site);
  const isBooting = (): boolean =>
    nodes.some((node) => node.isOn && (node.wait !== null || Date.now() - node.boot.start < 60_000));
  const lostQuorum = (dueSeconds: number, applies: () => boolean): Definition => ({
    topics: ['no quorum'],
    dueSeconds,
    lasts: () => !sight.hasQuorum(site),
    shows: () => sight.showsLostQuorum(site) && applies(),
  });
  return {
    'lost quorum': lostQuorum(30, () => !isBooting()),
    'lost quorum after a boot': lostQuorum(90, isBooting),
    'cut link': {
      topics: AWAY,
      dueSeconds: 90,
      lasts: () => !site.hasLink,
      shows: () => nodes.every((node) => node.corosync && !sight.seemsStopped(node)) && nodes.some(sight.hasWitness),
    },
    'dark site': {
      topics: UNSEEN,
      dueSeconds: 180,
      lasts: () => !nodes.some((node) => node.reaches(site.server)),
      shows: () => sight.isArbiterReadable(site) && sight.qnetdRuns(site),
    },
    'unreachable site': { topics: UNSEEN, dueSeconds: 240, lasts: () => !nodes.some(sight.answers), shows: isWatching },
  };
};

const ofArbiter = (site: ModelSite): Record<string, Definition> => {
  const { arbiter } = site;
  const isWatching = (): boolean => sight.isWatching(site);
  return {
    'stopped qnetd': {
      topics: ['no qnetd', 'unreached qnetd'],
      unit: `umpire-qnetd@${site.port}`,
      dueSeconds: 180,
      lasts: () => !sight.qnetdRuns(site),
      shows: () =>
        sight.isArbiterReadable(site) ||
        (arbiter.isOnline && site.nodes.some((node) => sight.isReadable(node) && node.device !== null)),
    },
    'dead arbiter': {
      isShared: true,
      topics: ['no arbiter'],
      dueSeconds: 180,
      lasts: () => !arbiter.isOn,
      shows: isWatching,
    },
    'lost access': {
      isShared: true,
      topics: ['no arbiter', 'no sshd', 'no key'],
      dueSeconds: 240,
      lasts: () => arbiter.isOn && !sight.letsIn(arbiter),
      shows: isWatching,
    },
  };
};

const ofUmpire = ({ server }: ModelSite): Record<string, Definition> => ({
  'cut cable': {
    isShared: true,
    topics: ['Umpire cut off'],
    dueSeconds: 240,
    lasts: () => !server.isPlugged,
    shows: () => true,
  },
});

export const watchCauses = (site: Site, model: ModelSite, sampler: Sampler): Cause[] => {
  const watch = (
    definitions: Record<string, Definition>,
    of: string,
    hosts: readonly Pick<Arbiter, 'name'>[],
  ): Cause[] =>
    Object.entries(definitions).map(([name, { topics, unit, dueSeconds, isShared = false, lasts, shows }]) => ({
      name: `${name} of ${of}`,
      site,
      topics,
      unit,
      hosts: hosts.map((host) => host.name),
      dueSeconds,
      isShared,
      lasts: sampler.watch(lasts),
      shows: sampler.watch(() => lasts() && shows()),
    }));
  return [
    ...model.nodes.flatMap((node) => watch(ofNode(node), node.name, [node])),
    ...watch(ofSite(model), site.name, [...model.nodes, site]),
    ...watch(ofArbiter(model), `${site.arbiter.name} for ${site.name}`, [site.arbiter]),
    ...watch(ofUmpire(model), `Umpire for ${site.name}`, [site]),
  ];
};
