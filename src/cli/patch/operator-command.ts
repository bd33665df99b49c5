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

/** A shell that ends leaves its children running, and one of them would reboot the node. */
const stopWithChildren = async ({ pid }: ChildProcess): Promise<void> => {
  // If ps fails, at least the command itself is stopped. Any of the processes may have ended meanwhile.
  const pids = await pidtree(Number(pid), { root: true }).catch(() => [Number(pid)]);
  await Promise.allSettled(pids.map((each) => Promise.try(() => process.kill(each))));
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
  const end = (): void => void stopWithChildren(child);
  interruption.addEventListener('abort', end);
  const closed = new Promise((done) => child.on('close', done));
  const [exitCode, signal] = (await once(child, 'exit')) as [number | null, string];
  // What it has left running, such as a shared SSH connection, may keep its output open.
  await Promise.race([closed, pause(SECOND_MS)]);
  interruption.removeEventListener('abort', end);
  // After Ctrl-C, ssh exits as it does after a reboot.
  interruption.throwIfAborted();
  return exitCode ?? signal;
};
