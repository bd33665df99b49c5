import { listing, section, type Sections } from '../facts/sections.ts';
import { environmentFile } from './environment-file.ts';
import type { Properties } from './fencing-timeouts.ts';
import { fallsBackOnQuorum, usesDisk, watchdogTimeout } from './watchdog-timeout.ts';

/** An sbd that resets its node when it no longer trusts the cluster's quorum. */
export interface SbdFacts {
  readonly watchdogSeconds: number;
  /** Its settings were changed after it started, so the running sbd may still use a different timeout. */
  readonly isChangedSinceStart: boolean;
}

/**
 * Parses the output of `src/corosync/scripts/sbd-state.sh`.
 * @returns null if there is no sbd, or if a disk keeps its node running without quorum
 */
export const sbdFacts = (sections: Sections): SbdFacts | null => {
  const values = valuesOf(sections);
  const watchdogSeconds = isInUse(values) ? watchdogTimeout(settingsOf(values)) : null;
  if (watchdogSeconds === null) return null;
  const isChangedSinceStart = runs(values) && Number(values.get('Changed')) > Number(values.get('Started'));
  return { watchdogSeconds, isChangedSinceStart };
};

/** An sbd that needs the cluster's quorum while its disk is away. */
export interface SbdDisk {
  /** From the header of the disk; null if sbd watches none now. */
  readonly watchdogSeconds: number | null;
  /** sbd has opened the disk again since it started. It accepts a new header then, but keeps the timeout of the old one. */
  readonly isReopened: boolean;
}

export const sbdDisk = (sections: Sections): SbdDisk | null => {
  const values = valuesOf(sections);
  if (!isInUse(values) || !fallsBackOnQuorum(settingsOf(values))) return null;
  const seconds = values.get('DiskTimeout') ?? '';
  return {
    watchdogSeconds: /^\d{1,9}$/.test(seconds) ? Number(seconds) : null,
    isReopened: Number(values.get('DiskOpenedAfter')) > START_SECONDS,
  };
};

/** What must be known to change the timeout of an sbd. */
export interface SbdSetup {
  /** /etc/default/sbd, one character for each byte. */
  readonly settings: string;
  readonly isActive: boolean;
  /** Pacemaker's timeouts; null if it does not answer. */
  readonly properties: Properties | null;
  /** Why a job cannot change the timeout safely, as part of a sentence. */
  readonly obstacle: string | null;
}

/** @returns null if sbd is not installed */
export const sbdSetup = (sections: Sections): SbdSetup | null => {
  const values = valuesOf(sections);
  if (values.size === 0) return null;
  const settings = textOf(values.get('Settings') ?? '');
  const state = values.get('ActiveState') ?? '';
  const lines = listing(sections, 'pacemaker').split('\n');
  const pairs = lines.flatMap((line) => {
    const name = / name="([a-z-]{1,40})"/.exec(line)?.[1];
    const value = / value="([^"]{1,100})"/.exec(line)?.[1];
    return name && value ? [[name, value] as const] : [];
  });
  const properties = section(sections, 'pacemaker').exitCode === 0 ? Object.fromEntries(pairs) : null;
  const obstacles = [
    settings === '' && '/etc/default/sbd is missing or empty',
    usesDisk(environmentFile(settings)) && 'the timeout is stored on a disk',
    values.get('UnitFileState') !== 'enabled' && 'sbd is not enabled',
    !properties && !STOPPED.includes(state) && 'Pacemaker does not answer, or pacemaker-cli-utils is not installed',
    new Map(pairs).size < pairs.length && 'Pacemaker has several values for one fencing timeout',
    lines.includes('remote-nodes') && 'a restart of Pacemaker could reset its remote nodes',
    lines.includes('nowayout') && 'the watchdog cannot be stopped (nowayout)',
  ];
  return {
    settings,
    isActive: state === 'active',
    properties,
    obstacle: obstacles.find((one) => one !== false) ?? null,
  };
};

type Values = ReadonlyMap<string, string>;

/** If systemd does not report a state, an installed sbd may be running. */
const runs = (values: Values): boolean => values.size > 0 && !STOPPED.includes(values.get('ActiveState') ?? '');

/** An enabled sbd starts with corosync, at the latest when the node boots. */
const isInUse = (values: Values): boolean => runs(values) || values.get('UnitFileState') === 'enabled';

const settingsOf = (values: Values): Values => environmentFile(textOf(values.get('Settings') ?? ''));

const valuesOf = (sections: Sections): Values => {
  const { stdout } = section(sections, 'sbd');
  const lines = stdout.split('\n', MAX_LINES).map((line) => /^(\w+)=(.*)$/.exec(line));
  return new Map(lines.flatMap((line) => (line?.[1] ? [[line[1], line[2] ?? ''] as const] : [])));
};

const MAX_LINES = 20;
/** sbd opens its disks at once when it starts. */
const START_SECONDS = 2;
const STOPPED = ['inactive', 'failed'];
/** Many times the file that Debian ships, in base64. */
const MAX_LENGTH = 100_000;

const textOf = (base64: string): string =>
  base64.length <= MAX_LENGTH && base64.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(base64) ? atob(base64) : '';
