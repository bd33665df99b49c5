import { wrongUsage, type Stop } from '../exit.ts';

const MAX_BYTES = 5 * 1024 * 1024;

/** By how they begin. */
const OTHER_KINDS: readonly (readonly [RegExp, string])[] = [
  [/^\xd0\xcf\x11\xe0/, 'an old Excel workbook (.xls), or one with a password'],
  [/^%PDF-/, 'a PDF document'],
  [/^(\x1f\x8b|7z\xbc\xaf|Rar!\x1a)/, 'a compressed archive'],
  [
    /^(\xef\xbb\xbf)?\s*(<(\?xml|!doctype|html|head|meta|body|table)\b|MIME-Version:)/i,
    'HTML or XML, whatever its name says',
  ],
];

const beginningOf = (bytes: Uint8Array): string => String.fromCharCode(...bytes.subarray(0, 200));

export const isZip = (bytes: Uint8Array): boolean => beginningOf(bytes).startsWith('PK\x03\x04');

export const otherKind = (kind: string): Stop =>
  wrongUsage(`This is ${kind}. Open it, and save the list as an Excel workbook (.xlsx) or as "CSV UTF-8".`);

export const requireReadableKind = (bytes: Uint8Array): void => {
  const beginning = beginningOf(bytes);
  const kind = OTHER_KINDS.find(([pattern]) => pattern.test(beginning))?.[1];
  if (kind) throw otherKind(kind);
};

export const requireSmallFile = (size: number): void => {
  if (size > MAX_BYTES) throw wrongUsage('The file is larger than 5 MiB. Split it, or copy the list into a new file.');
};
