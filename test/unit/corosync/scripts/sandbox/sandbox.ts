import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import type { ToolOutput } from '../../../../../src/kernel/tool-output.ts';
import { sha256 } from '../../../../../src/platform/crypto/digest.ts';
import { quoted } from '../../../../../src/platform/ssh/quoting.ts';
import {
  scriptOutput,
  assignmentsOf,
  programOf,
  type Payload,
  type Script,
} from '../../../../../src/platform/ssh/script.ts';
import { isRoot } from '../../../../machine/tools.ts';
import { programsWithout } from './programs.ts';

/** When every sandbox has booted, in seconds since 1970, and for how long it has been up when a test begins. */
export const BOOT = 1_800_000_000;
export const UPTIME = 1000;
/** Where scripts see the service's connection come from. */
export const SERVICE_ADDRESS = '192.0.2.10';
/** The files of programs.sh: `cmap`, `quorum` (what corosync-quorumtool prints), and in `units` the process id of each that runs. */
export const STATE = '/run/sandbox';

/** Above every real process id (PID_MAX_LIMIT in proc(5)), because the script's own is in the sandbox's /proc too. */
const FIRST_PID = 5_000_000;
const ABSOLUTE_PATH = /(?<![\w.}/*])\/(?:etc|home|lib|mnt|opt|proc|root|run|sys|tmp|usr|var)(?![\w.-])/g;
const DIRECTORIES = [
  '/etc/systemd/system/multi-user.target.wants',
  '/etc/default',
  '/run/sshd',
  '/run/systemd/system',
  '/tmp',
];
/** Root runs scripts as `nobody`, so that a path that was missed cannot harm the machine, and permissions work as for any user. */
const USER = isRoot ? { uid: 65_534, gid: 65_534 } : undefined;

/**
 * A host in a temporary directory, on which the real scripts run. Their absolute paths are moved into it, and they find only the
 * programs of programs.ts. All paths that a test gives or gets are those of the host.
 */
export class Sandbox implements Disposable {
  readonly #root = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'umpire-sandbox-')));
  readonly #missingPrograms: string[] = [];
  #lastPid = FIRST_PID;

  constructor() {
    this.#own('/');
    this.mkdir(...DIRECTORIES, `${STATE}/units`, `${STATE}/bin`);
    this.write('/proc/uptime', `${UPTIME}.00 0.00\n`);
    this.write('/proc/self/stat', `${FIRST_PID} (sh) S\n`);
    this.write(`${STATE}/last-pid`, `${FIRST_PID + 1000}\n`);
  }

  /** Runs a script as the service does. One that changes a host takes SUBJECT FENCE INSTALLATION before its own arguments. */
  async run(script: Script, args: readonly (string | number)[] = [], payload: Payload = {}): Promise<ToolOutput> {
    const child = this.#spawn(['-s', '--', ...args.map(String)]);
    this.write(`/proc/${child.pid}/environ`, `SSH_CONNECTION=${SERVICE_ADDRESS} 50000 192.0.2.1 22\0`);
    // The input stays open, or the script would take the service for gone.
    child.stdin.write(this.#moved(assignmentsOf(payload) + programOf(script)));
    return scriptOutput(await this.#outputOf(child));
  }

  /** Runs a command line, as a person or a timer on the host does. */
  shell(line: string, input = ''): Promise<ToolOutput> {
    const child = this.#spawn(['-c', line]);
    child.stdin.end(input);
    return this.#outputOf(child);
  }

  /**
   * Runs shell code whenever a program is called with arguments that match a pattern of `case`. Unless the code exits, the program
   * then does its usual work. Later rules come first.
   */
  on(program: string, pattern: string, code: string): void {
    const rules = `${STATE}/rules/${program}`;
    const rule = this.#moved(`case "$*" in ${pattern.replaceAll(' ', '\\ ')})\n${code}\n;; esac\n`);
    this.write(rules, rule + (this.exists(rules) ? fs.readFileSync(this.path(rules), 'utf8') : ''));
    const link = this.path(`${STATE}/bin/${program}`);
    if (!fs.existsSync(link)) fs.symlinkSync(programsWithout([]).standIn, link);
  }

  fails(program: string, pattern = '*'): void {
    this.on(program, pattern, 'exit 1');
  }

  prints(program: string, pattern: string, text: string): void {
    this.on(program, pattern, `printf '%s\\n' ${quoted(text)}; exit`);
  }

  uninstall(program: string): void {
    this.#missingPrograms.push(program);
  }

  /** @returns the id of its process */
  start(unit: string): number {
    this.#lastPid += 1;
    this.write(`${STATE}/units/${unit}`, `${this.#lastPid}\n`);
    return this.#lastPid;
  }

  stop(unit: string): void {
    this.remove(`${STATE}/units/${unit}`);
  }

  isActive(unit: string): boolean {
    return Boolean(this.read(`${STATE}/units/${unit}`));
  }

  /** The calls that have changed something other than files, such as `systemctl stop corosync-qdevice.service`. */
  commands(): string[] {
    return (this.read(`${STATE}/commands`) ?? '').split('\n').slice(0, -1);
  }

  /** The mode and digest of each file and the target of each link, by path. */
  files(directory = ''): Map<string, string> {
    const entries = fs
      .readdirSync(this.path(directory), { withFileTypes: true })
      .flatMap((entry): [string, string][] => {
        const path = `${directory}/${entry.name}`;
        if (path === STATE || path === '/proc') return [];
        if (entry.isDirectory()) return [...this.files(path)];
        const real = this.path(path);
        if (entry.isSymbolicLink()) return [[path, `-> ${this.#unmoved(fs.readlinkSync(real))}`]];
        return [[path, `${fs.statSync(real).mode.toString(8)} ${sha256(fs.readFileSync(real))}`]];
      });
    return new Map(entries);
  }

  /** Where a file of the host really is. */
  path(path: string): string {
    return join(this.#root, path);
  }

  exists(path: string): boolean {
    return fs.lstatSync(this.path(path), { throwIfNoEntry: false }) !== undefined;
  }

  read(path: string): string | null {
    return fs.existsSync(this.path(path)) ? this.#unmoved(fs.readFileSync(this.path(path), 'utf8')) : null;
  }

  write(path: string, content: string | Uint8Array = ''): void {
    this.mkdir(dirname(path));
    fs.writeFileSync(this.path(path), content);
    this.#own(path);
  }

  /** Writes a script as a program of the host. */
  install(path: string, { text }: Pick<Script, 'text'>): void {
    this.write(path, this.#moved(`#!/bin/sh\n${text}`));
    this.chmod(path, 0o755);
  }

  link(path: string, target: string): void {
    this.mkdir(dirname(path));
    this.remove(path);
    fs.symlinkSync(target.startsWith('/') ? this.path(target) : target, this.path(path));
    this.#own(path);
  }

  mkdir(...paths: readonly string[]): void {
    for (const path of paths) {
      if (this.exists(path)) continue;
      this.mkdir(dirname(path));
      fs.mkdirSync(this.path(path));
      this.#own(path);
    }
  }

  chmod(path: string, mode: number): void {
    fs.chmodSync(this.path(path), mode);
  }

  remove(path: string): void {
    fs.rmSync(this.path(path), { recursive: true, force: true });
  }

  [Symbol.dispose](): void {
    this.remove('/');
  }

  #own(path: string): void {
    if (USER) fs.lchownSync(this.path(path), USER.uid, USER.gid);
  }

  #moved(text: string): string {
    return text.replaceAll(/^PATH=.*$/gm, ':').replaceAll(ABSOLUTE_PATH, `${this.#root}$&`);
  }

  #unmoved(text: string): string {
    return text.replaceAll(this.#root, '');
  }

  #spawn(args: readonly string[]): ChildProcessWithoutNullStreams {
    const { real, all } = programsWithout(this.#missingPrograms);
    const env = {
      PATH: [this.path(`${STATE}/bin`), this.path('/usr/local/sbin'), all].join(':'),
      LC_ALL: 'C',
      TMPDIR: this.path('/tmp'),
      SANDBOX: this.#root,
      SANDBOX_BOOT: String(BOOT),
      SANDBOX_TOOLS: real,
    };
    // A script signals its whole process group when its input closes, so it gets one of its own.
    const options = { ...USER, env, cwd: this.#root, detached: true };
    const child = spawn(
      '/bin/sh',
      args.map((arg) => this.#moved(arg)),
      options,
    );
    // A command may end without reading its input.
    child.stdin.on('error', () => {});
    return child;
  }

  async #outputOf(child: ChildProcessWithoutNullStreams): Promise<ToolOutput> {
    const [stdout, stderr] = await Promise.all([textOf(child.stdout), textOf(child.stderr), once(child, 'close')]);
    return { exitCode: child.exitCode ?? -1, stdout: this.#unmoved(stdout), stderr: this.#unmoved(stderr) };
  }
}
