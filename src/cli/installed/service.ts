import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';
import { SETTINGS_FILE } from './settings.ts';

const START_MS = 5 * MINUTE_MS;

const output = (program: string, ...args: string[]): string =>
  spawnSync(program, args, { encoding: 'utf8' }).stdout?.trim() ?? '';

const mainProcess = (): string => output('systemctl', 'show', '-p', 'MainPID', '--value', 'umpire');

const isReady = (url: string): Promise<boolean> =>
  fetch(`${url}/readyz`, { signal: AbortSignal.timeout(5 * SECOND_MS) }).then(
    ({ ok }) => ok,
    () => false,
  );

/** Replaces a file in one step. Like the settings, only root and the service can read it. */
export const writeForService = (file: string, text: string): void => {
  const draft = `${file}.new`;
  rmSync(draft, { force: true });
  writeFileSync(draft, text, { mode: 0o600, flag: 'wx' });
  chownSync(draft, 0, statSync(SETTINGS_FILE).gid);
  chmodSync(draft, 0o640);
  renameSync(draft, file);
};

/** @returns false as soon as the new process ends */
export const restartService = async (url: string): Promise<boolean> => {
  output('systemctl', 'reset-failed', 'umpire');
  output('systemctl', 'restart', 'umpire');
  const started = mainProcess();
  const deadline = Date.now() + START_MS;
  while (Number(started) > 0 && mainProcess() === started && Date.now() < deadline) {
    if (await isReady(url)) return true;
    await wait(SECOND_MS);
  }
  return false;
};

export const lastLogLines = (): string => output('journalctl', '-u', 'umpire', '-n', '8', '-o', 'cat', '--no-pager');
