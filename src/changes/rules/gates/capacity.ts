/**
 * The limit on open files of our own instances (`start-instance.sh`), and on the clients that are read from qnetd's list (`LIST_OUTPUT_LIMIT`).
 */
const MAX_FILES = 4_096;

/** For qnetd's own files, for probes, and for nodes that reconnect before qnetd has noticed that they were gone. */
const SPARE = 96;

/** The number of clients up to which a qnetd accepts a new cluster. @param openFiles how many files it may have open; null if unknown */
export const mostClients = (openFiles: number | null): number => Math.min(openFiles ?? MAX_FILES, MAX_FILES) - SPARE;
