import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import { startMailServer, type MailServer } from '../unit/platform/mail/mail-server.ts';
import type { Mail } from './record.ts';

/** RFC 2045, 6.7 and 6.8. */
const bytesOf = (encoded: string, isBase64: boolean): Buffer => {
  if (isBase64) return Buffer.from(encoded, 'base64');
  const unquote = (_: string, hex: string): string => String.fromCharCode(Number.parseInt(hex, 16));
  return Buffer.from(encoded.replaceAll('=\r\n', '').replace(/=([\dA-F]{2})/g, unquote), 'latin1');
};

/** RFC 2047. */
const decodeHeader = (value: string): string =>
  value.replace(/=\?UTF-8\?([QB])\?(.*?)\?=(?: (?==\?))?/gi, (_, encoding: string, word: string) =>
    bytesOf(word.replaceAll('_', ' '), encoding.toUpperCase() === 'B').toString(),
  );

export const readMail = (source: string): Pick<Mail, 'subject' | 'text'> => {
  const end = source.indexOf('\r\n\r\n');
  const headers = source.slice(0, end).replace(/\r\n(?=[ \t])/g, '');
  const header = (name: string): string => new RegExp(`^${name}: *(.*)`, 'mi').exec(headers)?.[1] ?? '';
  const encoding = header('Content-Transfer-Encoding');
  const body = source.slice(end + 4);
  const text = /base64|quoted-printable/.test(encoding) ? bytesOf(body, encoding === 'base64').toString() : body;
  return { subject: decodeHeader(header('Subject')), text: text.replaceAll('\r\n', '\n') };
};

/** Starts a mail server that passes on what it gets, except for the test that each new recipient gets first. */
export const receiveMails = (
  onMail: (address: string, mail: Pick<Mail, 'subject' | 'text'>) => void,
): Promise<MailServer> => {
  const tested = new Set<string>();
  return startMailServer({ disableReverseLookup: true }, CONTROLLER_ADDRESS, ({ to: [address = ''], source }) => {
    if (!tested.has(address)) return void tested.add(address);
    onMail(address, readMail(source));
  });
};
