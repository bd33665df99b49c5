import type { ToolOutput } from '../../../../../src/kernel/tool-output.ts';
import type { Payload, Script } from '../../../../../src/platform/ssh/script.ts';
import { runCorosync, type RunningCorosync } from '../sandbox/corosync.ts';
import type { Sandbox } from '../sandbox/sandbox.ts';
import { traced } from './sites.ts';

export type Step = (host: Sandbox) => unknown;
export type Run = (host: Sandbox) => Promise<ToolOutput>;
export type Args = readonly (string | number)[];

/** Paths of files that were created, changed or removed, and commands that changed something. `*` stands for any text. */
export type Effects = readonly string[];

/** A code for the service, optionally followed by a colon and a part of the message; or else how the script ends. */
export type Refusal = string | { readonly exitCode: number; readonly says: string };

export interface CaseOptions {
  /** All that the script has done when it refuses. Without this, it must have done nothing. */
  readonly after?: Effects;
  /** Files that must have this text in the end, because the fault itself writes them while the script runs. */
  readonly files?: Readonly<Record<string, string>>;
  /** For a fault in the arguments or the input. */
  readonly run?: Run;
}

export type Case = readonly [condition: string, refusal: Refusal, fault: Step, options?: CaseOptions];

/** One use of a script: it does its work on the host that is `given`, and refuses if the fault of a case is added. */
export interface Table {
  readonly title: string;
  readonly tags?: string;
  readonly given?: Step;
  readonly run: Run;
  /** Some of the effects without a fault. */
  readonly does: Effects;
  readonly cases: readonly Case[];
}

export const FENCE = 5;

/** Runs a script as a job does. */
export const change =
  (script: Script, args: Args = [], payload?: Payload): Run =>
  (host) =>
    host.run({ ...script, text: traced(script.text).text }, ['cluster-1', FENCE, 'ours', ...args], payload);

export const installed =
  (path: string, { text }: Pick<Script, 'text'>): Step =>
  (host) =>
    host.install(path, traced(text));

/** Runs a script as a person or a timer on the host does. */
export const command =
  (script: Pick<Script, 'text'>, args: Args = [], input = ''): Run =>
  (host) => {
    installed('/run/sandbox/command', script)(host);
    return host.shell(['/run/sandbox/command', ...args].join(' '), input);
  };

export const ends = (exitCode: number, says: string): Refusal => ({ exitCode, says });
/** The script leaves things as they are, and that is no failure. */
export const DECLINES = ends(0, '');

export const all =
  (...steps: readonly Step[]): Step =>
  async (host) => {
    for (const step of steps) await step(host);
  };

export const nothing: Step = () => {};
export const file =
  (path: string, text = ''): Step =>
  (host) =>
    host.write(path, text);
export const link =
  (path: string, target: string): Step =>
  (host) =>
    host.link(path, target);
export const missing =
  (path: string): Step =>
  (host) =>
    host.remove(path);
/** In the place of a file, it also makes a write fail. */
export const directory =
  (path: string): Step =>
  (host) =>
    host.mkdir(path);
export const active =
  (unit: string): Step =>
  (host) =>
    host.start(unit);
export const stopped =
  (unit: string): Step =>
  (host) =>
    host.stop(unit);
export const uninstalled =
  (program: string): Step =>
  (host) =>
    host.uninstall(program);
export const on =
  (program: string, pattern: string, code: string): Step =>
  (host) =>
    host.on(program, pattern, code);
export const fails =
  (program: string, pattern = '*'): Step =>
  (host) =>
    host.fails(program, pattern);
export const prints =
  (program: string, pattern: string, text: string): Step =>
  (host) =>
    host.prints(program, pattern, text);
/** The program reports success, and does nothing. */
export const ignores = (program: string, pattern = '*'): Step => on(program, pattern, 'exit 0');
export const corosync =
  (state?: RunningCorosync): Step =>
  (host) =>
    runCorosync(host, state);

export const DEVICE = 'corosync-qdevice.service';
export const UNITS = '/etc/systemd/system';
export const WANTS = `${UNITS}/multi-user.target.wants`;
export const enabled = (unit: string): Step =>
  all(file(`/lib/systemd/system/${unit}`), link(`${WANTS}/${unit}`, `/lib/systemd/system/${unit}`));
export const base64 = (text: string | Uint8Array): string => Buffer.from(text).toString('base64');
