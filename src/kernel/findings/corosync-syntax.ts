import { reportBug, type Declarations } from './declaration.ts';
import { inFile } from './in-file.ts';

const NOT_A_CONF =
  'Open `/etc/corosync/corosync.conf` on that node. If it was overwritten or damaged, copy it from another node.';
const CORRECT_BRACES = 'Correct the braces; `{` ends a line, `}` stands alone.';
const SHORTEN = 'Shorten the line, or the key with its sections.';
const NOT_UNDERSTOOD =
  'Write the line as a section, as `key: value`, or as a comment, and replace any no-break space in it by an ordinary one.';
const NOT_ALLOWED_HERE = 'corosync does not allow this key or section here. Remove it.';
const ADD_NAME = 'Add the missing `subsys` or `name`.';

/** Why the parser refuses a corosync.conf. */
export const COROSYNC_SYNTAX = {
  file_too_large: {
    message: inFile(
      'The file is larger than 128 KiB, which is too large for a corosync.conf. Check that it is the right file.',
    ),
    remedy: NOT_A_CONF,
  },
  too_many_lines: {
    message: inFile(
      'The file has more than 3000 lines, which is too long for a corosync.conf. Check that it is the right file.',
    ),
    remedy: NOT_A_CONF,
  },
  sections_too_deep: {
    message: inFile('Sections are nested more than ten levels deep; corosync uses at most four. Remove them.'),
    remedy: NOT_A_CONF,
  },
  nul_byte: {
    message: inFile(
      'The file contains a NUL byte, and corosync ignores everything after it. Remove it. If the file was saved as UTF-16, save it as UTF-8.',
    ),
    remedy: NOT_A_CONF,
  },
  not_a_byte_string: {
    message: inFile('The text contains characters above U+00FF, so it was decoded. Read the file as bytes.'),
    ...reportBug('A bug in Umpire: the file was decoded before it was parsed.'),
  },
  closing_brace_missing: {
    message: inFile('A section is not closed before the end of the file. Add the missing "}".'),
    remedy: CORRECT_BRACES,
  },
  closing_brace_unexpected: {
    message: inFile('There is a closing brace, but no section is open. Remove it.'),
    remedy: CORRECT_BRACES,
  },
  text_beside_closing_brace: {
    message: inFile('There is other text on the line of "}". Put the closing brace on its own line.'),
    remedy: CORRECT_BRACES,
  },
  text_after_opening_brace: {
    message: inFile('There is text after "{". Put it on the next line; a value must not contain a brace.'),
    remedy: CORRECT_BRACES,
  },
  section_name_missing: {
    message: inFile('There is no section name before "{". Write it on the same line.'),
    remedy: CORRECT_BRACES,
  },
  line_too_long: {
    message: inFile('The line is longer than 510 bytes, the limit of corosync. Shorten it.'),
    remedy: SHORTEN,
  },
  path_too_long: {
    message: inFile('The key is longer than 254 bytes together with the names of its sections. Shorten it.'),
    remedy: SHORTEN,
  },
  key_missing: {
    message: inFile('There is no key before ":". Write it, or remove the line.'),
    remedy: NOT_UNDERSTOOD,
  },
  line_not_understood: {
    message: inFile('The line is not a section, "key: value" or a comment. If it is a comment, begin it with "#".'),
    remedy: NOT_UNDERSTOOD,
  },
  no_break_space: {
    message: inFile(
      'There is a no-break space (byte 0xA0) next to a word. Corosync before 3.1.8 reads it as a letter, later versions as a space. Replace it with a normal space.',
    ),
    remedy: NOT_UNDERSTOOD,
  },
  key_name_not_allowed: {
    message: inFile(
      'Corosync cannot store a key of this name. Letters, digits, ".", "_", "-", "/" and ":" are allowed, three characters at least.',
    ),
    remedy: NOT_ALLOWED_HERE,
  },
  key_not_allowed_here: {
    message: inFile('Corosync does not allow this key in this section. Remove it.'),
    remedy: NOT_ALLOWED_HERE,
  },
  subsection_not_allowed_here: {
    message: inFile('This section must not contain another section. Close it first.'),
    remedy: NOT_ALLOWED_HERE,
  },
  value_not_allowed: {
    message: inFile('Corosync does not allow this value for this key. See corosync.conf(5) for the range.'),
    remedy: 'corosync refuses that value. Replace it by one that corosync.conf(5) allows.',
  },
  logger_subsys_missing: {
    message: inFile('A logger_subsys section has no subsys. Add "subsys: <name>" to it.'),
    remedy: ADD_NAME,
  },
  logging_daemon_name_missing: {
    message: inFile('A logging_daemon section has no name. Add "name: <name>" to it.'),
    remedy: ADD_NAME,
  },
} satisfies Declarations;
