import type { HostAddress } from '../../kernel/names.ts';
import type { ToolOutput } from '../../kernel/tool-output.ts';
import { excerpt } from './quoting.ts';
import { SshFailure } from './ssh-failure.ts';

const GATE_CODES = ['window_needed', 'signature_needed', 'gate_refused'] as const;
const GATE_REFUSED = 77;
const GATE_REFUSAL = /^umpire-gate: ([a-z_]+): (.*)$/m;
/** As the login shell says it: bash and dash, zsh, csh, fish. */
const GATE_MISSING = /^(?=.*\/umpire-gate\b).*(?:no such file|not found|unknown command)/im;

/** Why the gate of a restricted node ran nothing; null if the output is not the gate's. */
export const refusalByGate = (host: HostAddress, { exitCode, stderr }: ToolOutput): SshFailure | null => {
  const [, said, reason = ''] = (exitCode === GATE_REFUSED && GATE_REFUSAL.exec(stderr)) || [];
  const code = GATE_CODES.find((one) => one === said);
  if (code) return new SshFailure(code, host, { reason: excerpt(reason) });
  return GATE_MISSING.test(stderr.slice(-1000)) ? new SshFailure('gate_missing', host) : null;
};

/** The connection stays usable after these. */
export const isRefusedByGate = ({ code }: SshFailure): boolean => GATE_CODES.some((one) => one === code);

/**
 * sudo's own words when it runs nothing, in the C locale (sudo 1.9: `plugins/sudoers/check.c`, `logging.c`,
 * `src/tgetpass.c`, `src/exec.c`), and those of `env` when there is no sudo. Its warnings, such as "unable to resolve host",
 * do not count: the command still ran.
 */
const SUDO_REFUSALS = [
  /^sudo: a password is required$/m,
  /^sudo: a terminal is required.*/m,
  /^sudo: sorry, you must have a tty.*/m,
  /^sudo(?:-rs)?: \S+: command not found$/m,
  /^\S+ is not in the sudoers file.*/m,
  /^Sorry, user \S+ (?:may not run sudo|is not allowed to execute).*/m,
  // sudo-rs (`src/common/error.rs`), Ubuntu's sudo since 25.10. Its earlier versions put their own name first.
  /^sudo(?:-rs)?: interactive authentication is required$/m,
  /^sudo(?:-rs)?: I'm sorry \S+ I'm afraid I can't do that$/m,
  /^sudo(?:-rs)?: PAM error: .*/m,
  /^env: (?:can't execute )?\W{0,4}sudo\b.*/m,
];

/** The line which says that the command did not run, because sudo would not or is not there; otherwise null. */
export const refusalBySudo = (exitCode: number, stderr: string): string | null => {
  if (exitCode !== 1 && exitCode !== 127) return null;
  return SUDO_REFUSALS.map((refusal) => refusal.exec(stderr)?.[0]).find((line) => line !== undefined) ?? null;
};
