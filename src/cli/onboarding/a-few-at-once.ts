/** sshd drops logins beyond ten at once, and all of a fleet's jobs go through one arbiter. */
const AT_ONCE = 4;

/** The arbiter starts one qnetd at a time, and is asked once for each plan. A job mostly waits for its own nodes. */
export const IN_BULK = { qnetds: 8, plans: 8, jobs: 24 } as const;

/** Like `map`, with the results in order. */
export const aFewAtOnce = async <Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
  most = AT_ONCE,
): Promise<Result[]> => {
  const results = [] as Result[];
  const queue = items.entries();
  const worker = async (): Promise<void> => {
    for (const [at, item] of queue) results[at] = await work(item);
  };
  await Promise.all(Array.from({ length: most }, worker));
  return results;
};
