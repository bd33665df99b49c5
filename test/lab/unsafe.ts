/**
 * Marks a message about two votes, or about a loss of quorum that no test has caused. The runner never calls a run void that has
 * failed with it, however starved the lab was.
 */
export const UNSAFE = '[unsafe]';

/** For a watch: says so at once, because the test may time out before it looks at what the watch has seen. */
export const reportUnsafe = (message: string): void => void process.stderr.write(`${message} ${UNSAFE}\n`);
