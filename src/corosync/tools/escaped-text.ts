const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/**
 * Makes untrusted text safe for findings, logs and pages. Printable ASCII stays; everything else and the backslash become `\uXXXX`, including
 * line breaks, terminal sequences and look-alike letters. Different texts of at most `limit` characters stay different. A longer text is cut
 * and ends in `…`, which a completely escaped text never contains.
 * @param limit how many characters of the original are kept
 */
export const escaped = (text: string, limit: number): string =>
  text.slice(0, limit).replaceAll(/[^ -~]|\\/g, escapeUnit) + (text.length > limit ? '…' : '');

/** The beginning of a line for use in a finding. */
export const excerpt = (line: string): string => escaped(line, 80);
