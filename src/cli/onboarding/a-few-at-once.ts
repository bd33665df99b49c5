import pMap from 'p-map';

/** sshd drops logins beyond ten at once, and all of a fleet's jobs go through one arbiter. */
const AT_ONCE = 4;

/** The arbiter starts one qnetd at a time, and is asked once for each plan. A job mostly waits for its own nodes. */
export const IN_BULK = { qnetds: 8, plans: 8, jobs: 24 } as const;

/** Like `map`, with the results in order. */
export const aFewAtOnce = <Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
  most = AT_ONCE,
): Promise<Result[]> => pMap(items, (item) => work(item), { concurrency: most });
