import { execFile, type ExecFileException } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import type { Pkcs11Config } from '../../platform/config/pkcs11-config.ts';
import { Secret } from '../../platform/crypto/secret.ts';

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
  #last: Promise<unknown> = Promise.resolve();
  #refusedPin: Secret | null = null;

  constructor(private readonly config: Pkcs11Config) {}

  get token(): string {
    return this.config.token;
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
    const { module, token } = this.config;
    const { output, failure } = await spawnTool(['--module', module, '--token-label', token, ...command], pin, input);
    return failure === null ? succeed(output) : fail(tokenFinding(failure, token));
  }

  async #runNow(command: readonly string[], input: Uint8Array): Promise<Result<Buffer>> {
    const pin = this.#pin();
    if (pin === null) return fail(error('token_pin_unreadable', this.token));
    if (pin.reveal() === this.#refusedPin?.reveal()) return fail(pinRefused(this.token, 'CKR_PIN_INCORRECT'));
    const answer = await this.#execute(['--login', '--pin', `env:${PIN_VARIABLE}`, ...command], pin, input);
    if (answer.findings.some(isWrongPin)) this.#refusedPin = pin;
    return answer;
  }

  /** Not cached, so that the PIN can be changed while the service runs. */
  #pin(): Secret | null {
    try {
      const pin = readFileSync(this.config.pinFile, 'utf8').replace(/\r?\n$/, '');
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
    const end = (thrown: ExecFileException | null, output: Buffer, stderr: Buffer) =>
      resolve({ output, failure: thrown === null ? null : failureOf(thrown, stderr.toString('utf8')) });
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

const failureOf = (thrown: ExecFileException, stderr: string): ToolFailure => ({
  spawnError: typeof thrown.code === 'string' ? thrown.code : null,
  isTooSlow: thrown.killed === true && thrown.code !== 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER',
  stderr,
});

const withoutOurs = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(env).filter(([name]) => !OURS.test(name)));

/** How `pkcs11-tool` failed. */
interface ToolFailure {
  /** `ENOENT` if the program is missing; null if it ran. */
  readonly spawnError: string | null;
  readonly isTooSlow: boolean;
  /** Never shown in a finding, because it comes from a vendor's library. */
  readonly stderr: string;
}

/** The error name of the library (PKCS#11 2.40, 5.1.6). It is safe to show, and vendors' manuals list it. */
const RETURN_VALUE = /\bCKR_[A-Z0-9_]{2,60}\b/;
const PIN_REFUSED = /^CKR_PIN_|^CKR_USER_PIN_NOT_INITIALIZED$/;
/** The problem is the token's state, not the PIN. Retrying costs no attempt, and the same PIN may work once the token is fixed. */
const ACCEPTS_NO_PIN = ['CKR_PIN_LOCKED', 'CKR_PIN_EXPIRED', 'CKR_USER_PIN_NOT_INITIALIZED'];

/** Explains a failure of `pkcs11-tool`, and what to do. */
const tokenFinding = ({ spawnError, isTooSlow, stderr }: ToolFailure, token: string): Finding => {
  const returnValue = RETURN_VALUE.exec(stderr)?.[0] ?? null;
  const params = returnValue === null ? {} : { returnValue };
  if (spawnError === 'ENOENT') return error('token_tool_missing', token, params);
  if (isTooSlow) return error('token_unreachable', token, { ...params, reason: 'too-slow' });
  if (returnValue !== null && PIN_REFUSED.test(returnValue)) return pinRefused(token, returnValue);
  if (/no slot with|failed to load pkcs11 module|no slots/i.test(stderr))
    return error('token_unreachable', token, { ...params, reason: 'not-found' });
  if (/(private key|object) not found/i.test(stderr))
    return error('token_key_missing', token, { ...params, reason: 'no-key' });
  return error('token_failed', token, params);
};

const pinRefused = (token: string, returnValue: string): Finding =>
  error('token_pin_refused', token, { returnValue, acceptsNoPin: ACCEPTS_NO_PIN.includes(returnValue) });

/** Whether this PIN is wrong, so that the service must not send it again. */
const isWrongPin = ({ code, params }: Finding): boolean =>
  code === 'token_pin_refused' && !ACCEPTS_NO_PIN.includes(String(params['returnValue']));
