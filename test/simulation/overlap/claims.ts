import type { Site } from '../../quiet/fleet.ts';
import type { Node } from '../model/node.ts';
import type { Site as ModelSite } from '../model/site.ts';
import * as sight from './sight.ts';
import { joined, msWithin, type Sampler, type Spans } from './spans.ts';

/* What a sentence can say about a host, and when it may say that. */

/** The first that matches counts. A sentence that is neither here nor among the remarks is false. */
const WORDS = {
  'no quorum': /has lost its quorum|has probably stopped|has too few votes/,
  'Umpire cut off': /^No site answers Umpire/,
  'no qnetd': /has a qnetd that is not running/,
  'unreached qnetd': /has a qnetd that the nodes cannot reach/,
  'no arbiter': /^The arbiter.* does not answer/,
  'shut down': /\b(was|were) shut down/,
  down: /\b(is|are) (still )?down\b/,
  'cut off': /running, but cut off/,
  'no corosync': /^Corosync is not running/,
  'no device': /^The quorum device is not running/,
  waits: /booted, and waits?/,
  'not connected': /not connected to qnetd|cannot connect to qnetd/,
  dark: /reach(es)? neither Umpire nor the arbiter/,
  'no tunnel': /tunnels?.* not connected/,
  'no sshd': /refuses? SSH connections/,
  'no key': /refuses? Umpire’s SSH key|does not let Umpire in/,
  unreachable: /^Umpire cannot (reach|log in on)/,
  breaks: /keeps having short outages|bad connection/,
} as const;

export type Topic = keyof typeof WORDS;

export const topicOf = (sentence: string): Topic | undefined =>
  (Object.keys(WORDS) as Topic[]).find((topic) => WORDS[topic].test(sentence));

const REMARKS = [
  /^The cluster (is running|still|has its quorum|kept running)/,
  /^It is unknown whether|^That is what Umpire saw last|^This (is over|can cost)/,
  /^Clusters are without its vote|^One with two nodes stops|^The clusters may still have/,
  /^The wait for the other nodes has ended/,
  /^Both nodes lost power\.$|^The problem is not over\.$|^It is now part of another incident\.$/,
];

export const isRemark = (sentence: string): boolean => REMARKS.some((words) => words.test(sentence));

/** One topic, on one host of one site. */
export interface Claim {
  readonly topic: Topic;
  readonly site: Site;
  /** The name of a node or of the arbiter; that of the site if it is about no single host. */
  readonly host: string;
  readonly isTrue: Spans;
  /** The trouble behind it, which must outlast the grace period. A host that is not well in between gets no new one. */
  readonly trouble: Spans;
  readonly graceSeconds: number;
  /** When Umpire could have seen that the trouble had ended. */
  readonly inSight: Spans;
}

type Definition = readonly [isTrue: () => boolean, graceSeconds: number, trouble?: () => boolean];
type Definitions = Partial<Record<Topic, Definition>>;

/** The manual allows 25 s more, in which Umpire sees the end. */
const [BREAK, SHUTDOWN, REFUSAL] = [120, 600, 45];

const ofNode = (node: Node): Definitions => {
  const { site } = node;
  const lacksDevice = (): boolean => node.device === null || sight.seemsStopped(node);
  const lacksVote = (): boolean => lacksDevice() || !node.reaches(site.arbiter) || !sight.qnetdRuns(site);
  const isShutOut = (): boolean => !sight.hasWay(node) || !sight.letsIn(node) || !site.server.runsUmpire;
  const isLeftOut = (): boolean => !node.corosync?.peer && !node.corosync?.isQuorate && node.peer.corosync !== null;
  const isOut = (): boolean => node.corosync === null || !site.hasLink || !node.isPlugged || isLeftOut();
  const seemsDown = (): boolean =>
    sight.hasCrashed(node) || (isOut() && !sight.isReadable(node) && !sight.peerSawGoodbye(node));
  return {
    down: [() => !node.isOn || (isOut() && !sight.isReadable(node)), 0, () => seemsDown() || !site.hasLink],
    'shut down': [
      () => (node.corosync === null && !sight.hasVanished(node)) || sight.seemsStopped(node),
      SHUTDOWN,
      lacksDevice,
    ],
    // Of a node that answers with a refusal, Umpire knows only that it runs and is no member.
    'cut off': [
      () =>
        !site.hasLink ||
        (node.isOn && !node.isPlugged) ||
        (sight.answers(node) && !sight.letsIn(node) && !node.corosync?.peer),
      0,
    ],
    'no corosync': [() => (node.isOn && node.corosync === null) || sight.seemsStopped(node), BREAK, lacksDevice],
    'no device': [() => node.isOn && lacksDevice(), BREAK, lacksDevice],
    waits: [() => node.isOn && node.wait !== null, BREAK, lacksDevice],
    'not connected': [() => !sight.isConnected(node), BREAK, () => lacksDevice() || !node.reaches(site.server)],
    dark: [() => !sight.answers(node) && !sight.isConnected(node), BREAK, () => lacksVote() || isShutOut()],
    'no tunnel': [() => !sight.isReached(node), BREAK, () => lacksVote() || isShutOut()],
    'no sshd': [() => node.isOn && !node.hasSshd, BREAK, isShutOut],
    'no key': [() => node.refusesKey, REFUSAL],
    unreachable: [() => !sight.answers(node) || !node.hasSshd, BREAK, isShutOut],
  };
};

const ofArbiter = (site: ModelSite): Definitions => {
  const { arbiter } = site;
  const isShutOut = (): boolean => !sight.isArbiterReadable(site);
  return {
    'no qnetd': [() => arbiter.isOn && !sight.qnetdRuns(site), BREAK, () => !sight.qnetdRuns(site)],
    'unreached qnetd': [() => !site.nodes.some(sight.isConnected), BREAK, () => !sight.qnetdRuns(site)],
    'no arbiter': [() => !arbiter.isOn || (arbiter !== site.server && !site.server.isOnline), BREAK, isShutOut],
    'no sshd': [() => arbiter.isOn && !arbiter.hasSshd, BREAK, isShutOut],
    'no key': [() => arbiter.refusesKey, REFUSAL],
  };
};

const ofSite = (site: ModelSite): Definitions => ({
  'no quorum': [() => !sight.hasQuorum(site), 0],
  'Umpire cut off': [() => !site.server.isPlugged, BREAK],
});

/** A host that is well for less than this may not be seen so: its tunnel and its device need that long. */
const SHORTEST_RECOVERY_MS = 45_000;

/** The trouble behind a claim, without the pauses that Umpire could not see. */
export const visibleTroubleOf = ({ trouble, inSight }: Claim): Spans =>
  joined(trouble, (gap) => msWithin(inSight, gap) < SHORTEST_RECOVERY_MS);

/** @param eachStep for the quorum, whose loss is reported however brief it is */
export const watchClaims = (site: Site, model: ModelSite, usual: Sampler, eachStep: Sampler): Claim[] => {
  const watch = (definitions: Definitions, host: string, isInSight: () => boolean, sampler = usual): Claim[] => {
    const inSight = sampler.watch(isInSight);
    return Object.entries(definitions).map(([topic, [isTrue, graceSeconds, trouble = isTrue]]) => ({
      topic: topic as Topic,
      site,
      host,
      isTrue: sampler.watch(isTrue),
      trouble: sampler.watch(trouble),
      graceSeconds,
      inSight,
    }));
  };
  return [
    ...model.nodes.flatMap((node) => watch(ofNode(node), node.name, () => sight.isReadable(node))),
    ...watch(ofArbiter(model), site.arbiter.name, () => sight.isArbiterReadable(model)),
    ...watch(ofSite(model), site.name, () => sight.isWatching(model), eachStep),
  ];
};
