import { error, type Finding } from '../../kernel/finding.ts';
import type { KnownCause } from '../../kernel/findings/tool-failures.ts';
import { excerpt, LineReader, Unreadable } from './line-reader.ts';
import { wasKilled, type Tool } from './tool.ts';
import type { ToolOutput } from '../../kernel/tool-output.ts';

/** The longest output that is parsed. */
export interface OutputLimit {
  readonly characters: number;
  readonly lines: number;
}

/** Far more than any node prints, which is at most 16 KiB. */
export const OUTPUT_LIMIT: OutputLimit = { characters: 1024 * 1024, lines: 20_000 };

/** What makes one tool different from another. */
interface StrictTool<T> {
  /** The prefix of its finding codes: `<code>_unreadable` and `<code>_down`. */
  readonly code: 'quorumtool' | 'qdevice' | 'qnetd' | 'pvecm';
  readonly command: readonly string[];
  /** The name of the daemon, for messages. */
  readonly daemon: string;
  /** The code of the finding for a hanging daemon. */
  readonly hungCode: `${'corosync' | 'qdevice' | 'qnetd'}_hung`;
  /** True only if the tool explicitly reports that the daemon does not run. */
  saysDown(output: ToolOutput): boolean;
  /** Explains an output that cannot be parsed, if its cause is a known one. */
  causeOf?(output: ToolOutput): KnownCause | null;
  /** The exit codes of a valid output. */
  readonly exitCodes: readonly number[];
  /** `MOST` when left out. */
  readonly most?: OutputLimit;
  /** @throws Unreadable at the first unexpected line */
  read(lines: LineReader, exitCode: number): T;
}

/**
 * Creates a tool whose reading is only `known` if every line of the output was parsed. For any output, the parser never throws and takes linear
 * time.
 */
export const strictTool = <T>(tool: StrictTool<T>): Tool<T> => ({
  command: tool.command,
  parse: (output, subject) => {
    if (tool.saysDown(output)) return { kind: 'down', finding: down(tool, output, subject) };
    if (wasKilled(output)) return { kind: 'unknown', finding: error(tool.hungCode, subject, { detail: tool }) };
    try {
      return { kind: 'known', value: readAll(tool, output) };
    } catch (fault) {
      if (fault instanceof Unreadable) return { kind: 'unknown', finding: unreadable(tool, output, fault, subject) };
      throw fault;
    }
  },
});

const readAll = <T>(tool: StrictTool<T>, { exitCode, stdout }: ToolOutput): T => {
  if (!tool.exitCodes.includes(exitCode))
    throw new Unreadable(`exit code ${tool.exitCodes.join(' or ')}`, null, `exit code ${exitCode}`);
  const most = tool.most ?? OUTPUT_LIMIT;
  if (stdout.length > most.characters || stdout.split('\n', most.lines + 2).length > most.lines + 1) {
    const expected = `at most ${most.characters} characters in ${most.lines} lines`;
    throw new Unreadable(expected, null, `${stdout.length} characters`);
  }
  const lines = new LineReader(stdout);
  const value = tool.read(lines, exitCode);
  lines.end();
  return value;
};

const firstLine = (text: string): string => excerpt(text.slice(0, 1000).trim().split('\n', 1)[0] ?? '');

const down = <T>(tool: StrictTool<T>, { exitCode, stderr }: ToolOutput, subject: string): Finding =>
  error(`${tool.code}_down`, subject, { exitCode, stderr: firstLine(stderr), detail: tool });

const unreadable = <T>(tool: StrictTool<T>, output: ToolOutput, fault: Unreadable, subject: string): Finding => {
  const stderr = firstLine(output.stderr);
  const reason = tool.causeOf?.(output);
  return error(`${tool.code}_unreadable`, subject, {
    exitCode: output.exitCode,
    expected: fault.expected,
    ...(fault.lineNumber === null ? {} : { line: fault.lineNumber }),
    ...(fault.seen === null ? {} : { seen: fault.seen }),
    ...(stderr === '' ? {} : { stderr }),
    ...(reason ? { reason } : {}),
    detail: tool,
  });
};

/** The exit code of both tools if they cannot connect to their daemon's socket (`QNETD_TOOL_EXIT_CODE_SOCKET_CONNECT`). */
const SOCKET_CONNECT = 3;

/** The errors of connect(2) if the daemon does not run: there is no socket file, or only an old one. */
const NOBODY_LISTENS = [': No such file or directory', ': Connection refused'];

/**
 * Whether `corosync-qnetd-tool` or `corosync-qdevice-tool` reports that its daemon does not run. The same exit code also means "Permission
 * denied", a full backlog of a frozen daemon ("Resource temporarily unavailable"), or an invalid status line. These do not prove that the
 * daemon is down
 * (main and read_ipc_reply of qdevices/corosync-qnetd-tool.c; err(3) appends the reason).
 * @param complaint the error message of the tool, without its name and the reason
 */
export const cannotConnect =
  (complaint: string) =>
  ({ exitCode, stdout, stderr }: ToolOutput): boolean =>
    exitCode === SOCKET_CONNECT &&
    stdout === '' &&
    stderr.split('\n').some((line) => NOBODY_LISTENS.some((reason) => line.endsWith(`: ${complaint}${reason}`)));
