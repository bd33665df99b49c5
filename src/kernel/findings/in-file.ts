/** Why a line that looks right to its author is wrong for corosync, and what to do. */
const SLIPS = {
  'other-comment': 'Corosync knows only comments that begin with "#". Begin the line with it.',
  'trailing-comment':
    'A comment must stand on a line of its own and begin with "#"; corosync takes everything after a colon as the value. Move the comment.',
  'trailing-separator': 'Corosync takes a semicolon or comma at the end of a line as part of the value. Remove it.',
  'quoted-value': 'Corosync takes quotation marks as part of the value. Remove them.',
  'word-for-number': 'This option takes a number, not a word such as "yes". Write 1 for on, or 0 for off.',
  'brace-on-next-line':
    'The opening brace must be on the same line as the name of its section. Move "{" up to this line.',
  'lone-carriage-return':
    'There is an invisible carriage return without a line feed. Save the file with Unix line ends.',
  'U+00A0':
    'There is an invisible no-break space (U+00A0), as in text copied from a web page. Replace each one with a normal space.',
  'U+FEFF': 'There is an invisible byte order mark (U+FEFF). Save the file as UTF-8 without a BOM.',
};

/** A common slip, or the code point of an invisible character. */
export type Slip = keyof typeof SLIPS | `U+${string}`;

const isCommon = (slip: Slip): slip is keyof typeof SLIPS => slip in SLIPS;

const describeSlip = (slip: Slip): string =>
  isCommon(slip) ? SLIPS[slip] : `There is an invisible character (${slip}). Type the line again.`;

/** What is known about a fault in corosync.conf. The line itself is never quoted, because it may contain a secret. */
export interface InFile {
  /** Counted from 1. Missing if the file lacks what the finding is about. */
  readonly line?: number;
  /** The slip behind the fault, which says more than the fault's own sentence. */
  readonly slip?: Slip;
  /** The position of the node in the nodelist, counted from 0. */
  readonly index?: number;
  /** Where the rule comes from, such as a function of corosync. */
  readonly source?: string;
}

export const describeInFile = ({ line, slip }: InFile, sentence: string): string => {
  const text = slip ? describeSlip(slip) : sentence;
  return line === undefined ? text : `Line ${line} of corosync.conf: ${text}`;
};

/** The message of a fault whose sentence has no values. */
export const inFile =
  (sentence: string) =>
  (_subject: string, params: InFile): string =>
    describeInFile(params, sentence);
