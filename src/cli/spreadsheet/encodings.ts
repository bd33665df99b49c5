import { decode, encode, encodingExists } from 'iconv-lite';
import { chardet } from 'jschardet';
import { wrongUsage } from '../exit.ts';

const UNICODE = ['ascii', 'utf-8', 'utf-16-le', 'utf-16-be'];
/** That of Excel's ordinary CSV. */
const WINDOWS = 'cp1252';
/** Each further one would make the library mistake more of Excel's ordinary files. */
const GUESSED = [WINDOWS, 'mac-roman', 'cp850', 'cp1250', 'cp1254'];
const OFFERED = [...GUESSED, 'cp1251'];

/** @returns with `guess` if the file is not Unicode, and the user has not said what it is */
export const decoded = (bytes: Uint8Array, given: string | undefined): { text: string; guess?: string } => {
  const options = { includeEncodings: [...UNICODE, ...GUESSED], compatNames: false, maxBytes: bytes.length + 1 };
  const encoding = given ?? chardet.detect(bytes, options).encoding;
  if (encoding === null) throw wrongUsage('This does not look like text. If it is, add --encoding, such as utf-8.');
  if (!encodingExists(encoding))
    throw wrongUsage(`"${given}" is not a known encoding. Usual ones are utf-8, ${OFFERED.join(', ')}.`);
  return {
    text: decode(bytes, encoding),
    guess: given !== undefined || UNICODE.includes(encoding) ? undefined : encoding,
  };
};

/**
 * A few names are too little text to be sure of an encoding. So a guess counts only where Excel's ordinary CSV would say the same.
 * @returns a note with an example
 */
export const confirmGuess = (guess: string, cells: readonly { line: number; raw: string }[]): string[] => {
  const readAs = (encoding: string, raw: string): string => decode(encode(raw, guess), encoding);
  const doubtful = cells.filter(({ raw }) => /[^\0-\x7f]/.test(raw));
  const odd = doubtful.find(({ raw }) => readAs(WINDOWS, raw) !== raw);
  if (odd)
    throw wrongUsage(
      [
        `line ${odd.line}: The file is not UTF-8, and its letters may be garbled. Save it as "CSV UTF-8", or add the option that reads right:`,
        ...OFFERED.map((one) => `  --encoding ${one.padEnd(9)}  ${readAs(one, odd.raw.slice(0, 60))}`),
        'Nothing was imported.',
      ].join('\n'),
    );
  return doubtful
    .slice(-1)
    .map(
      ({ raw }) =>
        `The file is not UTF-8. It is read as Windows-1252: "${raw.trim()}". If that is wrong, add --encoding.`,
    );
};
