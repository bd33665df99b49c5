/** A setting of sbd or a property of Pacemaker, with its values as they are written. */
export interface SettingChange {
  readonly name: string;
  readonly from: string;
  readonly to: string;
}

export const UNSET = 'unset';
const TIMEOUT = 'SBD_WATCHDOG_TIMEOUT';

const ASSIGNMENT = /^([ \t]*SBD_WATCHDOG_TIMEOUT[ \t]*=)(.*)(\r?\n?)/gm;
const NOTE =
  /^# Umpire raised (SBD_WATCHDOG_TIMEOUT|(?:stonith|fencing)-(?:watchdog-)?timeout) from (.{0,100}) to (\d+) for the quorum device\.\n/gm;
const noteOf = ({ name, from, to }: SettingChange): string =>
  `# Umpire raised ${name} from ${from} to ${to} for the quorum device.\n`;

/** The assignment that counts, or a new one in the first line. */
const timeoutIn = (text: string) => {
  const match = [...text.matchAll(ASSIGNMENT)].at(-1);
  const [line = '', start = `${TIMEOUT}=`, value = UNSET, end = '\n'] = match ?? [];
  const at = match?.index ?? 0;
  const replacedBy = (to: string, notes = ''): string =>
    text.slice(0, at) + notes + (to === UNSET ? '' : start + to + end) + text.slice(at + line.length);
  return { value, replacedBy };
};

/**
 * /etc/default/sbd with another timeout. The previous values are kept in comments above it, so they are written in the same instant, and
 * reach every node that the file is copied to.
 */
export const raisedSettings = (text: string, seconds: number, properties: readonly SettingChange[]): string => {
  const { value, replacedBy } = timeoutIn(text);
  const to = String(seconds);
  const changes = [...properties, { name: TIMEOUT, from: value, to }].filter((change) => change.from !== change.to);
  return replacedBy(to, changes.map(noteOf).join(''));
};

const notesIn = (text: string): SettingChange[] =>
  Array.from(text.matchAll(NOTE), ([, name = '', from = '', to = '']) => ({ name, from, to }));

/** The properties of Pacemaker that were raised together with this file. */
export const raisedProperties = (text: string): SettingChange[] => notesIn(text).filter(({ name }) => name !== TIMEOUT);

/** Reverts `raisedSettings` and keeps all other edits. @returns null if someone has set another timeout since */
export const loweredSettings = (text: string): string | null => {
  const note = notesIn(text).findLast(({ name }) => name === TIMEOUT);
  const { value, replacedBy } = timeoutIn(text.replaceAll(NOTE, ''));
  return note && note.to !== value ? null : replacedBy(note?.from ?? value);
};
