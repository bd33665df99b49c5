import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { chmod, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The text of these files of src/corosync/scripts, one after the other. */
export const scriptText = (...names: readonly string[]): string =>
  names
    .map((name) => readFileSync(new URL(`../../../../src/corosync/scripts/${name}.sh`, import.meta.url), 'utf8'))
    .join('\n');

const CHANGE = scriptText('count-votes', 'change');

export interface Ended {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** An isolated host for `change.sh`, with its own /run/umpire and corosync-quorumtool. */
export class ScriptHost implements AsyncDisposable {
  readonly directory: string;

  private constructor(directory: string) {
    this.directory = directory;
  }

  static async make(): Promise<ScriptHost> {
    return new ScriptHost(await mkdtemp(join(tmpdir(), 'umpire-change-')));
  }

  /** Replaces a program with a line of shell. */
  async program(name: string, line: string): Promise<void> {
    const path = join(this.directory, name);
    await writeFile(path, `#!/bin/sh\n${line}\n`);
    await chmod(path, 0o755);
  }

  /** Makes `corosync-quorumtool` run this line of shell. */
  quorumtool(line: string): Promise<void> {
    return this.program('corosync-quorumtool', line);
  }

  /** Makes `corosync-quorumtool` print this text. cmap has the same members, unless `joined` says how many are left. */
  async prints(text: string, joined = Number(/^Nodes: +(\d+)/m.exec(text)?.[1] ?? 0)): Promise<void> {
    const members = Array.from({ length: joined }, (_, at) => `runtime.members.${at + 1}.status (str) = joined\n`);
    await writeFile(join(this.directory, 'view'), text);
    await writeFile(join(this.directory, 'members'), members.join(''));
    await this.quorumtool(`cat ${this.directory}/view`);
    const cmapctl = join(this.directory, 'corosync-cmapctl');
    if (!existsSync(cmapctl)) await this.cmapctl('exit 1');
  }

  /** Makes `corosync-cmapctl` run this line of shell, for anything but the members. */
  cmapctl(line: string): Promise<void> {
    return this.program(
      'corosync-cmapctl',
      `[ "$1" != runtime.members. ] || exec cat ${this.directory}/members\n${line}`,
    );
  }

  /** The content of a file in /run/umpire; null if it is missing. */
  async remembered(name: string): Promise<string | null> {
    return readFile(join(this.directory, 'umpire', name), 'utf8').catch(() => null);
  }

  remember(name: string, text: string): Promise<void> {
    return writeFile(join(this.directory, 'umpire', name), text);
  }

  /** Runs a script appended to `change.sh`, with these arguments. */
  run(own: string, ...args: readonly string[]): Promise<Ended> {
    return this.runAlone(`${this.change}\n${own}\n`, ...args);
  }

  /** The same without a window, through the gate of the installation `ours`. */
  async runAsRoutine(own: string, ...args: readonly string[]): Promise<Ended> {
    await writeFile(join(this.directory, 'identity'), 'ours\na customer\n');
    return this.runAlone(`UMPIRE_GATE=routine\n${this.change}\n${own}\n`, ...args);
  }

  private get change(): string {
    return CHANGE.replaceAll('/run/umpire', join(this.directory, 'umpire')).replaceAll(
      '/etc/umpire-gate',
      this.directory,
    );
  }

  /** Runs a standalone script with these arguments. */
  runAlone(text: string, ...args: readonly string[]): Promise<Ended> {
    const env = { PATH: `${this.directory}:${process.env['PATH'] ?? ''}`, LC_ALL: 'C' };
    return new Promise((resolve) => {
      const child = execFile(
        'sh',
        ['-s', '--', ...args],
        { env, maxBuffer: 16 * 1024 * 1024 },
        (failure, stdout, stderr) => {
          resolve({ exitCode: typeof failure?.code === 'number' ? failure.code : failure ? -1 : 0, stdout, stderr });
        },
      );
      child.stdin?.end(text);
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.directory, { recursive: true });
  }
}
