import { inSeconds, type SignedPermit } from '../../kernel/permit.ts';
import type { Instant } from '../../kernel/time.ts';
import { timeoutSeconds } from './command.ts';
import { assignmentsOf, programOf, type Payload, type Script } from './script.ts';

/*
 * Every script is sent with a header for the gate of a restricted node (`umpire-gate.sh`). To the shell of any other host, those lines
 * are comments. So the service need not know which of the two will read them, even after a restore or in the middle of a change.
 */

/** What the service has for the gate of one node. */
export interface GatePermits {
  readonly routine?: SignedPermit;
  readonly window?: SignedPermit;
  /** These windows are closed, and with them all that were issued earlier. */
  readonly closed?: readonly (SignedPermit & { readonly issuedAt: Instant })[];
}

export interface ScriptCall {
  readonly args: readonly string[];
  readonly timeoutMs: number;
  readonly payload?: Payload | undefined;
  readonly permits?: GatePermits | undefined;
}

const SEPARATOR = ';';
const SIZE_DIGITS = 5;

/** Whether a restricted node runs this without a window, once the script is signed. */
export const isRoutineCall = ({ routine }: Script, args: readonly string[]): boolean =>
  routine !== undefined &&
  args.every((arg) => !arg.includes(SEPARATOR)) &&
  new RegExp(`^(?:${routine.arguments})$`).test(args.join(SEPARATOR));

const permitLines = (word: string, permit: SignedPermit | undefined): string[] =>
  permit ? `${permit.signature}\n${permit.text.trimEnd()}`.split('\n').map((line) => `#${word} ${line}`) : [];

/** The gate of version 1.1.0 knows only `#closed`. */
const closingLines = (closed: NonNullable<GatePermits['closed']>): string[] => [
  ...(closed.length > 0 ? [`#closed ${Math.max(...closed.map(({ issuedAt }) => inSeconds(issuedAt)))}`] : []),
  ...closed.map(({ signature, text }) => `#closing ${Buffer.from(`${signature}\n${text}`).toString('base64')}`),
];

const routineLines = ({ routine }: Script, { args, timeoutMs, permits }: ScriptCall): string[] => [
  `#seconds ${timeoutSeconds(timeoutMs)}`,
  `#arguments ${args.join(SEPARATOR)}`,
  ...(routine?.isWatching ? ['#any-version'] : []),
  ...permitLines('routine', permits?.routine),
];

const sizeOf = (text: string): string => String(Buffer.byteLength(text)).padStart(SIZE_DIGITS, '0');

/** Everything that a host gets on its standard input for one script. */
export const gateRequest = (script: Script, call: ScriptCall): string => {
  const { window, closed = [] } = call.permits ?? {};
  const isRoutine = isRoutineCall(script, call.args);
  const lines = [
    `#script ${script.name}`,
    ...closingLines(closed),
    ...(script.routine?.isWatching ? [] : permitLines('window', window)),
    ...(isRoutine ? routineLines(script, call) : []),
  ];
  const header = `${lines.join('\n')}\n`;
  const [data, program] = [assignmentsOf(call.payload ?? {}), programOf(script)];
  // In a window, the gate leaves the data and the script to the shell, so they may have any size.
  const sizes = [header, ...(isRoutine ? [data, program] : ['', ''])].map(sizeOf);
  return `#umpire-gate 1 ${sizes.join(' ')}\n${header}${data}${program}`;
};
