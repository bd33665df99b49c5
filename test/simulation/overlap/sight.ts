import type { Arbiter } from '../model/arbiter.ts';
import type { Node } from '../model/node.ts';
import type { Site } from '../model/site.ts';

/* What is so in the world now, and which hosts could tell Umpire. Nothing here asks the service. */

export const isWatching = ({ server }: Site): boolean => server.runsUmpire && server.isOnline;

/** Whether packets from Umpire would arrive, if its tunnel were up. */
export const hasWay = (node: Node): boolean => node.reaches(node.site.server) && !node.tunnel?.isStopped;

export const isReached = (node: Node): boolean => hasWay(node) && (node.tunnel?.isAlive ?? true);

export const letsIn = (host: Node | Arbiter): boolean => host.hasSshd && !host.refusesKey;

export const isReadable = (node: Node): boolean => isWatching(node.site) && isReached(node) && letsIn(node);

/** Without a tunnel, a router may refuse a connection too, so that is no answer from the node. */
export const answers = (node: Node): boolean => isReached(node) && (node.hasSshd || node.tunnel !== null);

export const isArbiterReadable = (site: Site): boolean =>
  isWatching(site) && site.arbiter.isOnline && letsIn(site.arbiter);

export const qnetdRuns = ({ arbiter, port }: Site): boolean => typeof arbiter.qnetds.get(port)?.since === 'number';

export const isConnected = (node: Node): boolean => node.device?.client?.isAlive ?? false;

export const isListed = (node: Node): boolean => isArbiterReadable(node.site) && isConnected(node);

/** Whether its peer or the arbiter can tell Umpire that it is no member. */
export const hasWitness = ({ peer }: Node): boolean => (isReadable(peer) && peer.corosync !== null) || isListed(peer);

export const hasCrashed = (node: Node): boolean => !node.isOn && !node.boot.wasShutDown;

/** A node whose corosync was stopped has left in good order, whatever happens to it afterwards. */
export const hasVanished = (node: Node): boolean => hasCrashed(node) && node.boot.entries.at(-1)?.words !== 'stop';

/** Only the log of its peer tells a clean stop from a crash. */
export const peerSawGoodbye = ({ peer, id }: Node): boolean =>
  isReadable(peer) &&
  peer.corosync !== null &&
  (peer.boot.membershipLog.at(-3)?.includes(`Node ${id} was shut`) ?? false);

/** Its goodbye is the last that anybody has heard of it. */
export const seemsStopped = (node: Node): boolean => !isReadable(node) && !isListed(node) && peerSawGoodbye(node);

export const hasQuorum = ({ nodes }: Site): boolean => nodes.some(({ corosync }) => corosync?.isQuorate);

/** A node that cannot be read may be quorate with the vote, unless the arbiter can be read. */
export const showsLostQuorum = (site: Site): boolean => {
  const running = site.nodes.filter(({ isOn }) => isOn);
  const isProven = site.nodes.every(isReadable) || isArbiterReadable(site) || running.some((node) => node.corosync);
  return running.length > 0 && running.every(isReadable) && isProven;
};

export const hasUnseenQuorum = (site: Site): boolean =>
  !isArbiterReadable(site) && !site.nodes.some((node) => node.corosync?.isQuorate && isReadable(node));

export const isWell = (site: Site): boolean =>
  isArbiterReadable(site) && site.nodes.every((node) => isReadable(node) && node.corosync?.peer && node.device?.casts);
