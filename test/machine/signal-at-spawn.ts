import childProcess from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';

/* For `node --import`. The process gets SIGTERM as soon as it has started a child, as it may when a busy machine lets the child run first. */

const { spawn } = childProcess;
childProcess.spawn = ((...args: Parameters<typeof spawn>) => {
  const child = spawn(...args);
  process.kill(process.pid, 'SIGTERM');
  return child;
}) as typeof spawn;
syncBuiltinESMExports();
