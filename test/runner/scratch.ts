import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const MEMORY = '/dev/shm';
const NEEDED_BYTES = 3 * 2 ** 30;

/** Containers usually have a small one, in which programs cannot be run. Tests write fake programs. */
const isMemoryUsable = (): boolean => {
  if (!existsSync(MEMORY)) return false;
  const { bavail, bsize } = statfsSync(MEMORY);
  return bavail * bsize >= NEEDED_BYTES && !/ \/dev\/shm .*\bnoexec\b/.test(readFileSync('/proc/mounts', 'utf8'));
};

/**
 * Vitest's global setup: keeps temporary files in one directory, which is removed afterwards. It is in memory if possible, because
 * the service syncs every commit, and waiting for the disk takes a third of a feature test's time. End-to-end tests use the disk.
 */
export default (): (() => void) => {
  const scratch = mkdtempSync(join(isMemoryUsable() ? MEMORY : tmpdir(), 'umpire-'));
  // PostgreSQL and the users of SSH tests are not root.
  chmodSync(scratch, 0o1777);
  process.env['TMPDIR'] = scratch;
  return () => rmSync(scratch, { recursive: true, force: true });
};
