import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/** The text of a file as editors and PowerShell save it: UTF-8, or UTF-16 with a byte order mark. Other letters become U+FFFD. */
export const savedText = (bytes: Uint8Array): string => legacyHookDecode(bytes);

export const hasLostLetters = (text: string): boolean => text.includes('\ufffd');

/** The end of a sentence about a file or a value that has lost letters. */
export const NOT_UTF8 = 'has letters that are not UTF-8. Save the file as UTF-8';
