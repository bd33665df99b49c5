import { setTimeout as pause } from 'node:timers/promises';
import { UnexpectedAnswer, type Client } from '../e2e/client.ts';
import { voteTable, type ClusterVote } from './vote-table.ts';

const EVERY_MS = 1_000;
/** Each side of a vote is read again within this time. */
const VOTES_MS = 60_000;

/** Ids by cluster name. */
export type Clusters = ReadonlyMap<string, string>;

/** Nothing for a cluster that the visitor has removed. */
const voteOf = async (client: Client, cluster: string, id: string): Promise<ClusterVote[]> => {
  try {
    return [{ cluster, vote: await client.vote(id) }];
  } catch (thrown) {
    if (thrown instanceof UnexpectedAnswer && thrown.answer.status === 404) return [];
    throw thrown;
  }
};

/** The vote of each cluster as Umpire evaluates it now. */
export const votesOf = async (client: Client, clusters: Clusters): Promise<ClusterVote[]> =>
  (await Promise.all([...clusters].map(([cluster, id]) => voteOf(client, cluster, id)))).flat();

/** Yields the votes about once a second until the caller stops. */
export async function* watchVotes(
  client: Client,
  clusters: Clusters,
  stop: AbortSignal,
): AsyncGenerator<ClusterVote[]> {
  for (;;) {
    yield await votesOf(client, clusters);
    await pause(EVERY_MS, undefined, { signal: stop });
  }
}

/** Whether every cluster's vote is there, and would survive what a healthy cluster survives. */
export const allAreOk = (votes: readonly ClusterVote[]): boolean => votes.every(({ vote }) => vote.state === 'ok');

export const untilAllAreOk = async (client: Client, clusters: Clusters, stop: AbortSignal): Promise<ClusterVote[]> => {
  const until = performance.now() + VOTES_MS;
  for await (const votes of watchVotes(client, clusters, stop)) {
    if (allAreOk(votes)) return votes;
    if (performance.now() > until)
      throw new Error(`not every vote is ok after ${VOTES_MS / 1000} s:\n${voteTable(votes)}`);
  }
  throw new Error('the votes are watched until something is thrown');
};
