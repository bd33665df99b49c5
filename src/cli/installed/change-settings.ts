import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { savedText } from '../../kernel/saved-text.ts';
import { declined, EXIT, Stop, wrongUsage } from '../exit.ts';
import { SYSTEMD_SERVICE, withValues, type InstalledService, type Values } from './service.ts';

/** null stands for no file. */
type Content = string | Buffer | null;

export interface SettingsChange {
  /** undefined removes a setting. Without any, the service is not restarted. */
  readonly values?: Values;
  /** Files that the settings name, by their paths. */
  readonly files?: Readonly<Record<string, Content>>;
}

/** Tries the running service with the new settings. @returns whether they stay */
export type Trial = () => Promise<boolean>;

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Replaces a file in one step. Like the settings, only root and the service can read it. */
const put = ({ settingsFile }: InstalledService, file: string, content: Content): void => {
  if (content === null) return rmSync(file, { force: true });
  // Whatever the umask, the service must be able to enter it.
  if (mkdirSync(dirname(file), { recursive: true })) chmodSync(dirname(file), 0o755);
  const draft = `${file}.new`;
  rmSync(draft, { force: true });
  writeFileSync(draft, content, { mode: 0o600, flag: 'wx', flush: true });
  chownSync(draft, -1, statSync(settingsFile).gid);
  chmodSync(draft, 0o640);
  renameSync(draft, file);
};

const contentOf = (file: string): Content => (existsSync(file) ? readFileSync(file) : null);

/** A mistake that can be found beforehand must not stop the running service. */
const requireAccepted = (service: InstalledService, text: string, values: Values): void => {
  const draft = `${service.settingsFile}.check`;
  put(service, draft, text);
  const objections = service.objectionsTo(draft).replaceAll(draft, service.settingsFile);
  rmSync(draft);
  if (objections === '') return;
  // The new lines are in no file that the user could look at.
  const told = objections.replace(/^.*?, line \d+: (\w+)/gm, (whole, name: string) =>
    Object.hasOwn(values, name) ? name : whole,
  );
  throw wrongUsage(`${told}\nNothing was changed.`);
};

const apply = async (service: InstalledService, { values = {}, files = {} }: SettingsChange, trial: Trial) => {
  const { settingsFile } = service;
  const earlier = new Map<string, Content>();
  const replace = (file: string, content: Content): void => {
    const before = contentOf(file);
    put(service, file, content);
    earlier.set(file, before);
  };
  let isKept = false;
  let failure: unknown;
  try {
    for (const [file, content] of Object.entries(files)) replace(file, content);
    if (Object.keys(values).length > 0) {
      const text = withValues(savedText(readFileSync(settingsFile)), values);
      requireAccepted(service, text, values);
      replace(settingsFile, text);
      if (!(await service.restart()))
        throw new Stop(EXIT.no, 'failed', `${service.lastLogLines()}\nUmpire does not start with this.`);
    }
    isKept = await trial();
  } catch (thrown) {
    failure = thrown;
  }
  if (isKept) return { isKept };
  for (const [file, content] of earlier) put(service, file, content);
  if (!earlier.has(settingsFile)) return { isKept, failure };
  const note = (await service.restart())
    ? 'The earlier settings are back.'
    : 'The earlier settings are back, but Umpire does not start with them. See: journalctl -u umpire';
  return { isKept, failure, note };
};

/**
 * Changes settings and their files, and restarts the service. If it does not start, if the trial fails or if the command is
 * interrupted, everything is put back.
 * @returns whether the change stays
 */
export const changeSettings = async (
  say: (text: string) => void,
  change: SettingsChange,
  trial: Trial = () => Promise.resolve(true),
  service: InstalledService = SYSTEMD_SERVICE,
): Promise<boolean> => {
  const unlock = service.lock();
  const { promise: interrupted, resolve } = Promise.withResolvers<Stop>();
  const interrupt = (): void => resolve(declined());
  for (const signal of SIGNALS) process.on(signal, interrupt);
  try {
    const { isKept, failure, note } = await apply(service, change, async () => {
      // After an interruption during the restart, the trial does not begin.
      const result =
        (await Promise.race([interrupted, Promise.resolve()])) ?? (await Promise.race([interrupted, trial()]));
      if (result instanceof Stop) throw result;
      return result;
    });
    if (failure instanceof Stop && note) throw new Stop(failure.exitCode, failure.code, `${failure.message} ${note}`);
    if (note) say(note);
    if (failure !== undefined) throw failure as Error;
    return isKept;
  } finally {
    for (const signal of SIGNALS) process.off(signal, interrupt);
    unlock();
  }
};
