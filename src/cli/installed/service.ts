import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { SETTINGS_FILE } from './settings.ts';

const output = (program: string, ...args: string[]): string =>
  spawnSync(program, args, { encoding: 'utf8' }).stdout?.trim() ?? '';

/** Replaces a file in one step. Like the settings, only root and the service can read it. */
export const writeForService = (file: string, text: string): void => {
  const draft = `${file}.new`;
  rmSync(draft, { force: true });
  writeFileSync(draft, text, { mode: 0o600, flag: 'wx' });
  chownSync(draft, 0, statSync(SETTINGS_FILE).gid);
  chmodSync(draft, 0o640);
  renameSync(draft, file);
};

/** @returns whether it has started; the unit waits until the service answers */
export const restartService = (): boolean => {
  output('systemctl', 'reset-failed', 'umpire');
  return spawnSync('systemctl', ['restart', 'umpire']).status === 0;
};

export const lastLogLines = (): string => output('journalctl', '-u', 'umpire', '-n', '8', '-o', 'cat', '--no-pager');
