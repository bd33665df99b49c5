import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { UMPIRE_GATE } from '../../../../src/corosync/scripts.ts';
import type { HostAddress } from '../../../../src/kernel/names.ts';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { commandLine } from '../../../../src/platform/ssh/command.ts';
import { refusalByGate } from '../../../../src/platform/ssh/refusals.ts';
import { gateRequest, type ScriptCall } from '../../../../src/platform/ssh/gate-request.ts';
import { scriptOutput, scriptCommand, type Script } from '../../../../src/platform/ssh/script.ts';
import type { Signer } from './signer.ts';

export const INSTALLATION = '01900000-0000-7000-8000-000000000001';
export const CUSTOMER = '01900000-0000-7000-8000-000000000002 Müller & Söhne  $(id)';

/** Nodes have it until somebody updates them. */
export const GATE_OF_1_1 = readFileSync(new URL('../../../released/v1.1.0/umpire-gate.sh', import.meta.url), 'utf8');

const GATE_PATHS = /\/(?:etc\/umpire-gate|var\/lib\/umpire-gate|run\/umpire|etc\/corosync\/qdevice)\b/g;

export type Call = Partial<ScriptCall>;

export interface Answer extends ToolOutput {
  /** `code: reason`, if the gate ran nothing. */
  readonly refusal: string | null;
}

/** The real gate and the real ssh-keygen, with the gate's files in a temporary directory. */
export class GatedHost implements Disposable {
  readonly #root = mkdtempSync(join(tmpdir(), 'umpire-gate-'));
  readonly #shell: string;

  constructor(signers: readonly Signer[], shell = 'sh', text = UMPIRE_GATE.text) {
    this.#shell = shell;
    const gate = text.replaceAll(GATE_PATHS, `${this.#root}$&`).replace('PATH=', `PATH=${this.#root}/bin:`);
    this.write('/gate', gate);
    this.write('/bin/logger', `#!/bin/sh\nshift 5; printf '%s\\n' "$1" >>${this.#root}/log`);
    this.write('/etc/umpire-gate/identity', `${INSTALLATION}\n${CUSTOMER}\n`);
    this.trust(signers);
    for (const path of ['/var/lib/umpire-gate', '/run']) mkdirSync(this.path(path), { recursive: true });
  }

  get log(): string[] {
    return (this.read('/log') ?? '').split('\n').slice(0, -1);
  }

  /** What has run in windows, oldest first. */
  get records(): string[] {
    const directory = '/var/lib/umpire-gate/windows';
    return readdirSync(this.path(directory))
      .toSorted()
      .map((name) => this.read(`${directory}/${name}`) ?? '');
  }

  trust(signers: readonly Signer[]): void {
    this.write('/etc/umpire-gate/signers', signers.map(({ publicKey }) => `umpire ${publicKey}\n`).join(''));
  }

  /** Sends a script as the service does. */
  run(script: Script, call: Call = {}, alter = (request: string) => request): Promise<Answer> {
    return this.start(script, call, alter).answer;
  }

  start(script: Script, call: Call = {}, alter = (request: string) => request) {
    const { args = [], timeoutMs = 60_000 } = call;
    const child = this.#spawn(commandLine(scriptCommand(args), { timeoutMs, sudo: false }));
    child.stdin.write(alter(gateRequest(script, { ...call, args, timeoutMs })));
    return { input: child.stdin, answer: this.#answerOf(child) };
  }

  /** Sends any command with any input, which then ends. */
  ask(line: string, input: string | Uint8Array = ''): Promise<Answer> {
    const child = this.#spawn(line);
    child.stdin.end(input);
    return this.#answerOf(child);
  }

  path(path: string): string {
    return join(this.#root, path);
  }

  read(path: string): string | null {
    return existsSync(this.path(path)) ? readFileSync(this.path(path), 'utf8') : null;
  }

  write(path: string, content: string | Uint8Array): void {
    mkdirSync(dirname(this.path(path)), { recursive: true });
    writeFileSync(this.path(path), content, { mode: 0o755 });
  }

  [Symbol.dispose](): void {
    rmSync(this.#root, { recursive: true, force: true, maxRetries: 3 });
  }

  #spawn(line: string): ChildProcessWithoutNullStreams {
    // A script signals its whole process group when its input closes, so it gets one of its own.
    const options = { env: { PATH: process.env['PATH'], SSH_ORIGINAL_COMMAND: line }, cwd: this.#root, detached: true };
    const child = spawn(this.#shell, [this.path('/gate')], options);
    child.stdin.on('error', () => {});
    return child;
  }

  async #answerOf(child: ChildProcessWithoutNullStreams): Promise<Answer> {
    const [stdout, stderr] = await Promise.all([textOf(child.stdout), textOf(child.stderr), once(child, 'close')]);
    const output = { exitCode: child.exitCode ?? -1, stdout, stderr };
    const failure = refusalByGate('node' as HostAddress, output);
    const refusal = failure && `${failure.code}: ${String(failure.finding.params['reason'])}`;
    return { ...scriptOutput(output), refusal };
  }
}
