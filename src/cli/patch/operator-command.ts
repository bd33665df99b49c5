import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import pidtree from 'pidtree';
import type { Cluster, Node } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { wrongUsage } from '../exit.ts';

export const NO_SHELL = "Your command gets no shell: for variables or &&, write sh -c 'LINE'.";

/** A typing error should not show only after a node has been drained. */
export const requireProgram = async ([program]: readonly string[]): Promise<void> => {
  if (program === undefined) throw wrongUsage('Write your command after "--". "umpire patch --help" has an example.');
  const folders = /[/\\]/.test(program) ? ['.'] : (process.env['PATH'] ?? '').split(delimiter);
  if (!folders.some((folder) => ['', '.exe'].some((ending) => existsSync(resolve(folder, program + ending)))))
    throw wrongUsage(`There is no program "${program}". ${NO_SHELL}`);
  await pidtree(process.pid).catch(() => {
    throw wrongUsage('Install "ps" (procps). Without it, Umpire could not stop your command if the other node failed.');
  });
};

export const environmentFor = (cluster: Cluster, node: Node): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^UMPIRE_\w*TOKEN$/.test(name))),
  UMPIRE_NODE: node.name ?? node.address,
  UMPIRE_NODE_ADDRESS: node.address,
  UMPIRE_NODE_PORT: String(node.sshPort),
  UMPIRE_CLUSTER: cluster.name,
  UMPIRE_CUSTOMER: cluster.customerName ?? '',
});

/** Time to clean up, but hardly to reach a reboot. */
const KILL_AFTER_MS = 2 * SECOND_MS;

/**
 * A shell that ends leaves its children running, and one of them would reboot the node.
 * @returns the processes that got the signal
 */
const signalWithChildren = async (roots: readonly number[], signal: NodeJS.Signals): Promise<number[]> => {
  // If ps fails, at least these get it. Any of the processes may have ended meanwhile.
  const trees = await Promise.all(roots.map((pid) => pidtree(pid, { root: true }).catch(() => [pid])));
  const pids = [...new Set(trees.flat())];
  await Promise.allSettled(pids.map((pid) => Promise.try(() => process.kill(pid, signal))));
  return pids;
};

const stop = async ({ pid }: ChildProcess): Promise<void> => {
  const pids = await signalWithChildren([Number(pid)], 'SIGTERM');
  await pause(KILL_AFTER_MS);
  await signalWithChildren(pids, 'SIGKILL');
};

/**
 * @param say gets each line that the command prints; null gives the command the terminal
 * @returns its exit code, or the signal that has ended it
 */
export const runCommand = async (
  [program = '', ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
  say: ((line: string) => void) | null,
  interruption: AbortSignal,
): Promise<number | string> => {
  interruption.throwIfAborted();
  const child = spawn(program, args, { env, stdio: say ? ['ignore', 'pipe', 'pipe'] : 'inherit' });
  for (const input of [child.stdout, child.stderr])
    if (input && say) createInterface({ input }).on('line', (line) => say(stripVTControlCharacters(line)));
  let stopped = Promise.resolve();
  const end = (): void => void (stopped = stop(child));
  interruption.addEventListener('abort', end);
  const closed = new Promise((done) => child.on('close', done));
  const [exitCode, signal] = (await once(child, 'exit')) as [number | null, string];
  // What it has left running, such as a shared SSH connection, may keep its output open.
  await Promise.race([closed, pause(SECOND_MS)]);
  interruption.removeEventListener('abort', end);
  // Its children may outlive it, and this process may exit next.
  await stopped;
  // After Ctrl-C, ssh exits as it does after a reboot.
  interruption.throwIfAborted();
  return exitCode ?? signal;
};
