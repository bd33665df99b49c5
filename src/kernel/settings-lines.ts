export interface Setting {
  readonly name: string;
  readonly value: string;
  readonly line: number;
}

export interface UnusableLine {
  readonly line: number;
  /** Never quotes the value, which may be secret. */
  readonly problem: string;
}

type Value = { readonly value: string } | { readonly problem: string };

const MAX_LINES = 1000;
const MAX_LINE_LENGTH = 4096;

const ASSIGNMENT = /^(?:export\s+)?([A-Za-z_]\w*)\s*=(.*)$/s;
const SINGLE_QUOTED = /^'([^']*)'\s*(?:#.*)?$/s;
const DOUBLE_QUOTED = /^"((?:\\.|[^"\\])*)"\s*(?:#.*)?$/s;
const COMMENT_AFTER_VALUE = /\s#(?:\s.*)?$/s;
const SHELL_EXPANSION = /(?<!\\)\$[{(]|^\$[A-Za-z_]\w*(?:\/|$)|^~\//;
const EXPANSION_PROBLEM =
  'refers to a variable or a directory as in a shell. Write the value out, or put it in single quotes';

const quotedValue = (text: string): Value => {
  const single = SINGLE_QUOTED.exec(text)?.[1];
  if (single !== undefined) return { value: single };
  const double = DOUBLE_QUOTED.exec(text)?.[1];
  if (double === undefined) return { problem: 'must end with its closing quote, on the same line' };
  if (SHELL_EXPANSION.test(double)) return { problem: EXPANSION_PROBLEM };
  return { value: double.replace(/\\(["\\$`])/g, '$1') };
};

/** Refuses what a shell, systemd and Docker would each read in their own way. */
const unquotedValue = (text: string): Value => {
  const value = text.replace(COMMENT_AFTER_VALUE, '');
  if (/\s#/.test(value))
    return { problem: 'has a # that could begin a comment. Put the value in quotes, or a space after the #' };
  if (value.includes('\\'))
    return {
      problem: 'has a backslash. Write the value on one line, and in single quotes if the backslash belongs to it',
    };
  if (SHELL_EXPANSION.test(value.trim())) return { problem: EXPANSION_PROBLEM };
  return { value: value.trim() };
};

const readLine = (text: string, line: number): Setting | UnusableLine => {
  if (text.length > MAX_LINE_LENGTH) return { line, problem: `this is longer than ${MAX_LINE_LENGTH} characters` };
  const [, name, rest] = ASSIGNMENT.exec(text) ?? [];
  if (name === undefined || rest === undefined)
    return { line, problem: 'this is neither NAME=value nor a comment that begins with #' };
  if (/[^\P{Cc}\t]/u.test(rest)) return { line, problem: `${name} has a control character in its value` };
  const read = /^\s*["']/.test(rest) ? quotedValue(rest.trim()) : unquotedValue(rest);
  if ('problem' in read) return { line, problem: `${name} ${read.problem}` };
  return { name, value: read.value, line };
};

/** Reads a file of `NAME=value` lines. Every line is a setting, a comment, blank, or reported as unusable. */
export const settingsLines = (text: string): (Setting | UnusableLine)[] => {
  const texts = text.split(/\r\n?|\n/, MAX_LINES + 1);
  if (texts.length > MAX_LINES) return [{ line: MAX_LINES, problem: 'the file must end before this line' }];
  return texts.flatMap((line, index) => {
    // This also removes a byte order mark, which is in the middle of the file after one file was appended to another.
    const trimmed = line.trim();
    return trimmed === '' || /^[#;]/.test(trimmed) ? [] : [readLine(trimmed, index + 1)];
  });
};
