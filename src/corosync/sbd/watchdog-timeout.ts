/** sbd's default (SBD_WATCHDOG_TIMEOUT_DEFAULT). */
const DEFAULT_SECONDS = 5;

/** The options of sbd(8) that take a value. */
const WITH_VALUE = 'Cdwnp12345tIFSsr';

/** sbd's command line options with their values, in order. */
const optionsOf = (settings: ReadonlyMap<string, string>): readonly (readonly [letter: string, value: string])[] => {
  const words = (settings.get('SBD_OPTS') ?? '').split(/\s+/).filter(Boolean);
  const options: (readonly [string, string])[] = [];
  for (let at = 0; at < words.length; at += 1) {
    const letters = words[at] ?? '';
    if (!letters.startsWith('-')) continue;
    for (let index = 1; index < letters.length; index += 1) {
      const letter = letters.charAt(index);
      if (!WITH_VALUE.includes(letter)) {
        options.push([letter, '']);
        continue;
      }
      const rest = letters.slice(index + 1);
      if (rest === '') at += 1;
      options.push([letter, rest === '' ? (words[at] ?? '') : rest]);
      break;
    }
  }
  return options;
};

const MILLISECONDS: readonly (readonly [unit: RegExp, factor: number])[] = [
  [/^ms/i, 1],
  [/^us/i, 0.001],
  [/^(?:s|$)/i, 1_000],
  [/^m/i, 60_000],
  [/^h/i, 3_600_000],
];

/** A duration as Pacemaker's library reads it for sbd, in whole seconds; 0 for what it does not understand. */
export const secondsOf = (text: string): number => {
  const [, whole, unit = ''] = /^\s*(\d{1,9})[\d.]*\s*(.*)$/s.exec(text) ?? [];
  const factor = MILLISECONDS.find(([pattern]) => pattern.test(unit))?.[1];
  return whole === undefined || factor === undefined ? 0 : Math.floor((Number(whole) * factor) / 1_000);
};

export const usesDisk = (settings: ReadonlyMap<string, string>): boolean =>
  (settings.get('SBD_DEVICE') ?? '').trim() !== '' || optionsOf(settings).some(([letter]) => letter === 'd');

/** Whether sbd has a disk, and asks the cluster while that is away. `-P` and `-c` can override SBD_PACEMAKER. */
export const fallsBackOnQuorum = (settings: ReadonlyMap<string, string>): boolean =>
  usesDisk(settings) &&
  (!/^(?:no?|false|off|0)$/i.test(settings.get('SBD_PACEMAKER') ?? '') ||
    optionsOf(settings).some(([letter]) => letter === 'P' || letter === 'c'));

/**
 * The watchdog timeout with which sbd follows the cluster's quorum, in seconds.
 * @param settings what /etc/default/sbd sets
 * @returns null if sbd uses a disk: as long as it can read the disk, it does not reset the node when quorum is lost. With `-z` it does; the
 * timeout then comes from the header of the disk, which must match the file
 */
export const watchdogTimeout = (settings: ReadonlyMap<string, string>): number | null => {
  const options = optionsOf(settings);
  if (usesDisk(settings) && !options.some(([letter]) => letter === 'z')) return null;
  const option = options.findLast(([letter]) => letter === '1');
  if (option) return secondsOf(option[1]);
  const set = settings.get('SBD_WATCHDOG_TIMEOUT') ?? '';
  return set.trim() === '' ? DEFAULT_SECONDS : secondsOf(set);
};
