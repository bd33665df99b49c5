import { cp, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { command } from '../lab/command.ts';

/** Room for a service's database many times over. */
const SIZE = '96m';

/** A data directory in memory, so that no cell waits for the disk. */
export class DataDirectory implements AsyncDisposable {
  readonly path: string;

  private constructor(path: string) {
    this.path = path;
  }

  static async make(): Promise<DataDirectory> {
    const path = await mkdtemp(join(tmpdir(), 'umpire-faults-'));
    await command(['mount', '-t', 'tmpfs', '-o', `mode=700,size=${SIZE}`, 'umpire-faults', path]);
    return new DataDirectory(path);
  }

  /** Replaces its contents with another directory's; no service may be running on either. */
  async become(other: DataDirectory): Promise<void> {
    for (const name of await readdir(this.path)) await rm(join(this.path, name), { recursive: true });
    await cp(other.path, this.path, { recursive: true, preserveTimestamps: true });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await command(['umount', '-l', this.path], { allowFailure: true });
    await rm(this.path, { recursive: true, force: true });
  }
}
