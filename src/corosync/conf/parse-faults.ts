import { error, type Finding, type Params } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';
import { invisibleIn, slipIn } from './slips.ts';

const NAME_CHARACTERS = 'Letters, digits, ".", "_", "-", "/" and ":" are allowed, three characters at least.';

/** Explains each error. The line itself is never quoted, because it may contain a secret. */
const WORDS = {
  file_too_large:
    'The file is larger than 128 KiB, which is too large for a corosync.conf. Check that it is the right file.',
  too_many_lines:
    'The file has more than 3000 lines, which is too long for a corosync.conf. Check that it is the right file.',
  sections_too_deep: 'Sections are nested more than ten levels deep; corosync uses at most four. Remove them.',
  nul_byte:
    'The file contains a NUL byte, and corosync ignores everything after it. Remove it. If the file was saved as UTF-16, save it as UTF-8.',
  not_a_byte_string: 'The text contains characters above U+00FF, so it was decoded. Read the file as bytes.',
  closing_brace_missing: 'A section is not closed before the end of the file. Add the missing "}".',
  closing_brace_unexpected: 'There is a closing brace, but no section is open. Remove it.',
  line_too_long: 'The line is longer than 510 bytes, the limit of corosync. Shorten it.',
  section_name_missing: 'There is no section name before "{". Write it on the same line.',
  text_after_opening_brace: 'There is text after "{". Put it on the next line; a value must not contain a brace.',
  key_missing: 'There is no key before ":". Write it, or remove the line.',
  text_beside_closing_brace: 'There is other text on the line of "}". Put the closing brace on its own line.',
  line_not_understood: 'The line is not a section, "key: value" or a comment. If it is a comment, begin it with "#".',
  no_break_space:
    'There is a no-break space (byte 0xA0) next to a word. Corosync before 3.1.8 reads it as a letter, later versions as a space. Replace it with a normal space.',
  path_too_long: 'The key is longer than 254 bytes together with the names of its sections. Shorten it.',
  key_name_not_allowed: `Corosync cannot store a key of this name. ${NAME_CHARACTERS}`,
  key_not_allowed_here: 'Corosync does not allow this key in this section. Remove it.',
  value_not_allowed: 'Corosync does not allow this value for this key. See corosync.conf(5) for the range.',
  subsection_not_allowed_here: 'This section must not contain another section. Close it first.',
  logger_subsys_missing: 'A logger_subsys section has no subsys. Add "subsys: <name>" to it.',
  logging_daemon_name_missing: 'A logging_daemon section has no name. Add "name: <name>" to it.',
};

/** Why a file is refused. */
export type Fault = keyof typeof WORDS;

/** An error about one line of corosync.conf, counted from 1. */
export const errorAt = (
  code: FindingCode,
  subject: string,
  line: number,
  message: string,
  params: Params = {},
): Finding => error(code, subject, `Line ${line} of corosync.conf: ${message}`, { ...params, line });

/** The finding for a file that is refused at this line. */
export const explain = (fault: Fault, line: number, words: string = WORDS[fault]): Finding =>
  errorAt(fault, `corosync.conf:${line}`, line, words);

const LONE_CARRIAGE_RETURN =
  'There is an invisible carriage return without a line feed. Save the file with Unix line ends.';
const BRACE_ON_NEXT_LINE =
  'The opening brace must be on the same line as the name of its section. Move "{" up to this line.';

/** Like `explain`, but names the slip behind the fault if the text shows one. */
export const explainLine = (fault: Fault, lines: readonly string[], index: number): Finding => {
  const [raw = '', ...rest] = lines.slice(index);
  // A file whose lines end in carriage returns alone is one long line.
  if (/\r[^\n]/.test(raw)) return explain(fault, index + 1, LONE_CARRIAGE_RETURN);
  if (fault === 'line_too_long') return explain(fault, index + 1);
  const next = rest.find((line) => !/^\s*(#|$)/.test(line))?.trim();
  const brace = fault === 'line_not_understood' && next?.startsWith('{') ? BRACE_ON_NEXT_LINE : undefined;
  return explain(invisibleIn(raw) === '\u00a0' ? 'no_break_space' : fault, index + 1, slipIn(raw) ?? brace);
};
