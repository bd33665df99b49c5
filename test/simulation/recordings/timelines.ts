import type { HostName } from '../../fixtures/faults/recording.ts';
import type { Output } from '../../lab/command.ts';

export interface Reading {
  readonly host: HostName;
  /** Since the event began. */
  readonly atMs: number;
  /** null if the host is away. */
  readonly sections: Readonly<Record<string, Output>> | null;
}

export interface Change {
  readonly atMs: number;
  readonly text: string;
}

/** The text of every section while its host cannot be read. */
export const AWAY = 'away';

/** By host and section, such as `duo-1 quorum`. */
export type Timelines = Record<string, Change[]>;

/** The scripts have got their other sections, or changed when they print them, since the recording was made. */
const SECTIONS = 'status clients quorum voteSettings membershipLog device deviceModel rejected handshake'.split(' ');

const sortParts = (text: string, start: RegExp): string => text.split(start).toSorted().join('');

/** Leaves out what also differs between two real runs. */
const comparable = (section: string, { exitCode, stdout, stderr }: Output): string => {
  const text = stdout
    .replace(/(?<=^Date: +)\w{3} \w{3} [ \d]\d [\d:]{8} \d{4}$|\d{4}-\d\d-\d\dT[\d:]{8}/gm, 'TIME')
    .replace(/(?<=::ffff:)[\d.]+:\d+|(?<=ring0_addr \(str\) = )[\d.]+/g, 'ADDRESS')
    // Which of its messages qnetd has answered last, and whether the first heartbeat is over.
    .replace(/\tN?ACK \(/g, '\tNo change (')
    .replace(/^Echo reply received:\tTIME\n/m, '')
    // The log is read a moment after the members.
    .replace(/ {2}\[MAIN {2}\] Completed .*\n$/, '')
    .replace(/(?:^ {4}\d\tNode ID = \d, State.*\n)+/m, (list) => sortParts(list.replace(/\d\t/g, ''), /^/m));
  // The script has since got the code 3 for the first refusal, which had 1 like the later ones.
  const code = section === 'rejected' && exitCode === 3 ? 1 : exitCode;
  return `exit ${code}\n${section === 'clients' ? sortParts(text, /^(?= {4}Node ID)/m) : text}${stderr}`;
};

const changesOfSection = (section: string, readings: readonly Reading[]): Change[] => {
  const changes: Change[] = [];
  let last: Output | undefined;
  for (const { atMs, sections } of readings) {
    const output = sections?.[section];
    if (output && output.stdout === last?.stdout && output.exitCode === last.exitCode) continue;
    last = output;
    const absence = sections === null ? AWAY : '';
    const text = output ? comparable(section, output) : absence;
    if (changes.at(-1)?.text !== text) changes.push({ atMs, text });
  }
  return changes;
};

/** When each section of each host changed. One that is not printed has an empty text. */
export const changesOf = (readings: readonly Reading[]): Timelines =>
  Object.fromEntries(
    [...Map.groupBy(readings, ({ host }) => host)].flatMap(([host, own]) =>
      SECTIONS.map((section) => [`${host} ${section}`, changesOfSection(section, own)]),
    ),
  );
