import { spawn } from 'node:child_process';
import { constants } from 'node:os';

const FORWARDED = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2'] as const;

/**
 * Runs a program with our terminal and standard streams, and forwards signals to it.
 * @returns its exit code, 128 + n where signal n ended it
 */
export function runInPlace(argv: readonly string[], env: NodeJS.ProcessEnv = process.env): Promise<number> {
  const [program = '', ...args] = argv;
  return new Promise((resolve, reject) => {
    // Listen before the child starts. Otherwise a signal could end this process and leave the child running.
    for (const signal of FORWARDED) {
      process.on(signal, () => {
        // A terminal's Ctrl-C already reaches the whole foreground group; a second one is harmless if the child handles it.
        child.kill(signal);
      });
    }
    const child = spawn(program, args, { stdio: 'inherit', env });
    child.on('error', reject);
    child.on('close', (code, signal) => {
      resolve(code ?? 128 + (signal === null ? 0 : constants.signals[signal]));
    });
  });
}
