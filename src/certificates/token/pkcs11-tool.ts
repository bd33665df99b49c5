import { execFile, type ExecFileException } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fail, succeed, type Result } from '../../kernel/finding.ts';
import type { Pkcs11Config } from '../../platform/config/pkcs11-config.ts';
import { Secret } from '../../platform/crypto/secret.ts';
import { isWrongPin, pinRefused, pinUnreadable, tokenFinding, type ToolFailure } from './token-findings.ts';

const TOOL = 'pkcs11-tool';
/** The failover of a network HSM takes seconds. A step of a job has far more time than this. */
const DEADLINE_MS = 20_000;
const MAX_ANSWER_BYTES = 64 * 1_024;
/** The PIN is passed in the environment, which only the same user and root can read. Everybody can read arguments. */
const PIN_VARIABLE = 'TOKEN_PIN';
/** Variables that a vendor's library must not see. */
const OURS = /^(UMPIRE_|DATABASE_URL$|REDIS_URL$|NODE_)/;

/**
 * Uses a PKCS#11 token through OpenSC's `pkcs11-tool`, one command at a time. The separate process protects the service from a vendor's
 * library that crashes, hangs or starts threads, and nothing has to be compiled.
 */
export class Pkcs11Tool {
  readonly #config: Pkcs11Config;
  #last: Promise<unknown> = Promise.resolve();
  #refusedPin: Secret | null = null;

  constructor(config: Pkcs11Config) {
    this.#config = config;
  }

  get token(): string {
    return this.#config.token;
  }

  /**
   * Logs in and runs one command.
   * @param command options, which must not contain secrets
   * @param input for its standard input
   * @returns its standard output; or a finding from `tokenFinding`, `token_pin_unreadable` or `token_pin_refused`
   */
  run(command: readonly string[], input: Uint8Array = new Uint8Array()): Promise<Result<Buffer>> {
    return this.#inTurn(() => this.#runNow(command, input));
  }

  /**
   * Runs one command without logging in, so that a wrong PIN cannot lock the token.
   * @returns its standard output, or a finding from `tokenFinding`
   */
  runWithoutPin(command: readonly string[]): Promise<Result<Buffer>> {
    return this.#inTurn(() => this.#execute(command, null, NOTHING));
  }

  #inTurn(work: () => Promise<Result<Buffer>>): Promise<Result<Buffer>> {
    const answer = this.#last.then(work);
    this.#last = answer;
    return answer;
  }

  async #execute(command: readonly string[], pin: Secret | null, input: Uint8Array): Promise<Result<Buffer>> {
    const { module, token } = this.#config;
    const { output, failure } = await spawnTool(['--module', module, '--token-label', token, ...command], pin, input);
    return failure === null ? succeed(output) : fail(tokenFinding(failure, token));
  }

  async #runNow(command: readonly string[], input: Uint8Array): Promise<Result<Buffer>> {
    const pin = this.#pin();
    if (pin === null) return fail(pinUnreadable(this.token));
    if (pin.reveal() === this.#refusedPin?.reveal()) return fail(pinRefused(this.token, 'CKR_PIN_INCORRECT'));
    const answer = await this.#execute(['--login', '--pin', `env:${PIN_VARIABLE}`, ...command], pin, input);
    if (answer.findings.some(isWrongPin)) this.#refusedPin = pin;
    return answer;
  }

  /** Not cached, so that the PIN can be changed while the service runs. */
  #pin(): Secret | null {
    try {
      const pin = readFileSync(this.#config.pinFile, 'utf8').replace(/\r?\n$/, '');
      return pin === '' || pin.includes('\0') ? null : new Secret(pin);
    } catch {
      return null;
    }
  }
}

const NOTHING = Buffer.alloc(0);

interface Ended {
  readonly output: Buffer;
  readonly failure: ToolFailure | null;
}

const spawnTool = (options: readonly string[], pin: Secret | null, input: Uint8Array): Promise<Ended> =>
  new Promise((resolve) => {
    const limits = { timeout: DEADLINE_MS, killSignal: 'SIGKILL', maxBuffer: MAX_ANSWER_BYTES } as const;
    const env = { ...withoutOurs(process.env), LC_ALL: 'C', ...(pin === null ? {} : { [PIN_VARIABLE]: pin.reveal() }) };
    const end = (error: ExecFileException | null, output: Buffer, stderr: Buffer) =>
      resolve({ output, failure: error === null ? null : failureOf(error, stderr.toString('utf8')) });
    try {
      const child = execFile(TOOL, options, { ...limits, env, encoding: 'buffer' }, end);
      // If the tool exits before it has read its input, report its exit code and not the broken pipe.
      child.stdin?.on('error', () => undefined);
      child.stdin?.end(input);
    } catch (thrown) {
      // Node throws some spawn errors (E2BIG, ENOMEM) instead of passing them to the callback.
      end(thrown as ExecFileException, NOTHING, NOTHING);
    }
  });

const failureOf = (error: ExecFileException, stderr: string) => ({
  spawnError: typeof error.code === 'string' ? error.code : null,
  isTooSlow: error.killed === true && error.code !== 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER',
  stderr,
});

const withoutOurs = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(env).filter(([name]) => !OURS.test(name)));
