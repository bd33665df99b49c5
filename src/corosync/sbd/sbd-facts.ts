import { section, type Sections } from '../facts/sections.ts';
import { environmentFile } from './environment-file.ts';
import { watchdogTimeout } from './watchdog-timeout.ts';

/** An sbd that resets its node when it no longer trusts the cluster's quorum. */
export interface SbdFacts {
  readonly watchdogSeconds: number;
  /** Its settings were changed after it started, so the running sbd may still use a different timeout. */
  readonly isChangedSinceStart: boolean;
}

/**
 * Parses the output of `src/corosync/scripts/sbd-state.sh`. An sbd that is enabled but does not run counts as well, because it starts with
 * corosync, at the latest when the node boots.
 * @returns null if there is no sbd, or if it does not depend on quorum
 */
export const sbdFacts = (sections: Sections): SbdFacts | null => {
  const { stdout } = section(sections, 'sbd');
  const lines = stdout.split('\n', MAX_LINES).map((line) => /^(\w+)=(.*)$/.exec(line));
  const values = new Map(lines.flatMap((line) => (line?.[1] ? [[line[1], line[2] ?? ''] as const] : [])));
  // If systemd does not report a state, an installed sbd may be running.
  const runs = values.size > 0 && !STOPPED.includes(values.get('ActiveState') ?? '');
  if (!runs && values.get('UnitFileState') !== 'enabled') return null;
  const watchdogSeconds = watchdogTimeout(environmentFile(textOf(values.get('Settings') ?? '')));
  if (watchdogSeconds === null) return null;
  const isChangedSinceStart = runs && Number(values.get('Changed')) > Number(values.get('Started'));
  return { watchdogSeconds, isChangedSinceStart };
};

const MAX_LINES = 20;
const STOPPED = ['inactive', 'failed'];
/** Many times the file that Debian ships, in base64. */
const MAX_LENGTH = 100_000;

const textOf = (base64: string): string =>
  base64.length <= MAX_LENGTH && base64.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(base64) ? atob(base64) : '';
