import { answer, section } from '../../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { hostFailure, type HostSession } from '../../../inventory/hosts/host-session.ts';
import type { ConfigText } from './config-change.ts';

/** pmxcfs writes the local files and reloads within about 1.2 s (measured). A busy node may take longer. */
const SETTLE_S = 20;
/** After this, a node that has the file has probably missed the reload. */
const RELOAD_S = 3;

type Text = Pick<ConfigText, 'sha256' | 'version'>;

/** The SHA-256 of a node's files, and the version that its corosync runs. */
export interface ConfigState {
  readonly file: string | null;
  readonly running: string | null;
  readonly master: string | null;
}

/** The script also prints a section `draft`. It is on the allow-list, so removing that would cost every operator a signature. */
export const configStateOf = async (session: HostSession): Promise<ConfigState> => {
  const sections = await session.read(SCRIPTS.configState);
  const running = section(sections, 'running');
  return {
    file: answer(sections, 'file'),
    // A file without a version counts as 0.
    running: running.exitCode === 0 ? (running.stdout.trim().split(' = ')[1] ?? '0') : null,
    master: answer(sections, 'master'),
  };
};

export const awaitRunning = (session: HostSession, text: Text, seconds = SETTLE_S): Promise<string> =>
  session.wait(SCRIPTS.awaitConfig, [text.sha256, text.version, String(seconds)], (seconds + 5) * 1000);

/**
 * Waits until a node runs a text, and reloads it there if the node has missed the reload. That happens if it was cut off at that moment,
 * or if the node that was to reload had already booted from the file.
 */
export const ensureRunning = async (
  session: HostSession,
  text: Text,
  reloadHere: () => Promise<unknown>,
  seconds = SETTLE_S,
): Promise<void> => {
  const failure = await awaitRunning(session, text, RELOAD_S).then(() => null, hostFailure);
  if (failure === null) return;
  const { file, running } = await configStateOf(session);
  if (file === text.sha256 && running !== null && running !== text.version) await reloadHere();
  await awaitRunning(session, text, seconds);
};
