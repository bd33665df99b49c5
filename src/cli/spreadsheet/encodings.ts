import { isUtf8 } from 'node:buffer';
import { savedText } from '../../kernel/saved-text.ts';
import { wrongUsage, type Stop } from '../exit.ts';

/** The characters from 0x80 on in Excel's "CSV (MS-DOS)", which Node cannot decode. */
const CP850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐' +
  '└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0';

/** Those that a refusal offers. */
const USUAL_ENCODINGS = ['windows-1252', 'macintosh', 'cp850', 'windows-1250', 'windows-1254', 'windows-1251'];

/**
 * Where West European spelling has characters beyond ASCII. The letters of other encodings land elsewhere when they are read as
 * Windows-1252: "BŠckerei" from a Mac, "Straáe" from DOS, "Dvoøák" from Prague.
 */
const WESTERN_SPELLINGS = [
  /[äöüéâôîëçíóú]/,
  /(?<!\p{Ll})[ÄÖÜÉÁÅØ]|(?<=\p{Lu})[ÂÔÎËÇÍÓÚÈÊÑÃ](?!\p{Ll})|(?<!\p{L})(Î(?=l)|Œ(?=[uUiI]))/u,
  /(?<=[aeiouäöü])ß|(?<![aeiou])á|á(?=[nrsgt])|à(?!\p{L})/u,
  /è(?=[^aeiou\P{L}]{1,2}e|que|s\b)|ê(?=t|che|[lmnpv]e)|û(?=[tlr])|(?<=[aou])ï|œ(?=[ui])/u,
  /(?<=[aeiou])ñ(?=[aeiouáéíóú])|ã(?=[oe])|õ(?=e)|å|(?<![aeiouy])[øæ](?![aeiouáí])(?=\p{L})|(?<=s)ø/u,
  /(?<=\b[dlDLO])’|’(?=s\b)|(?<=s)’(?!\p{L})/u,
  /(?<!\p{L})[„“«](?=[^„“”«»]+[“”»](?!\p{L}))|(?<=[„“«][^„“”«»]+)[“”»](?!\p{L})/u,
  /(?<!\p{L})[–—€£§·…](?!\p{L})|[°ºª®©²](?!\p{L})|\u00a0(?!\p{Ll})|(?<!\p{L})\u00a0/u,
];
const WESTERN = new RegExp(WESTERN_SPELLINGS.map(({ source }) => source).join('|'), 'gu');

/** What is left of letters that were decoded wrongly before the file was saved. */
const GARBLED = [
  /[\ufffd\x7f-\x9f√\u2500-\u259f]/,
  /Ã[\xa0-\xbfŸœ–„‰]|[ÂÅÐÑ][\xa1-\xbf‚™]|â€/,
  /\p{Ll}[ŠŽŸ]|\p{Lu}[ŠŽŸ]\p{Ll}|\p{L}[„‚†‡ƒ§¤¿³¹?]+\p{Ll}/u,
  /&(#x?[\da-f]+|amp|szlig|[a-z](uml|acute|grave|circ));/i,
];

export const isGarbled = (text: string): boolean => GARBLED.some((pattern) => pattern.test(text));

const decode = (bytes: Uint8Array, encoding: string): string => {
  if (/^(cp|ibm)-?850$/i.test(encoding))
    return Array.from(bytes, (byte) => CP850[byte - 0x80] ?? String.fromCharCode(byte)).join('');
  try {
    return new TextDecoder(encoding).decode(bytes);
  } catch {
    throw wrongUsage(`"${encoding}" is not a known encoding. Usual ones are utf-8, ${USUAL_ENCODINGS.join(', ')}.`);
  }
};

export interface Decoded {
  readonly text: string;
  /** The file is not Unicode, and nothing says what it is. It was read as Windows-1252. */
  readonly isAssumed: boolean;
}

export const decoded = (bytes: Uint8Array, encoding: string | undefined): Decoded => {
  if (encoding !== undefined) return { text: decode(bytes, encoding), isAssumed: false };
  const text = savedText(bytes);
  // Only Windows-1252 has a character for each byte.
  return { text, isAssumed: !isUtf8(bytes) && text.length === bytes.length };
};

export const isWestern = (text: string): boolean =>
  !/[^\0-\x7f]/.test(text.replace(WESTERN, '')) && !/[À-ÿ]{4}/.test(text);

const BYTE_OF = new Map(
  Array.from({ length: 256 }, (_, byte) => [new TextDecoder('windows-1252').decode(Uint8Array.of(byte)), byte]),
);

/** @param text what a cell says if the file is Windows-1252 */
export const unknownEncoding = (text: string, where: string): Stop => {
  const bytes = Uint8Array.from(text.slice(0, 60), (character) => BYTE_OF.get(character) ?? 0x3f);
  return wrongUsage(
    [
      `${where}: The file is not UTF-8, and its letters may be garbled. Save it as "CSV UTF-8", or add the option that reads right:`,
      ...USUAL_ENCODINGS.map((encoding) => `  --encoding ${encoding.padEnd(12)}  ${decode(bytes, encoding)}`),
      'Nothing was imported.',
    ].join('\n'),
  );
};
