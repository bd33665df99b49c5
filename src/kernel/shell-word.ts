/** The text as one word for a shell, in hints that people copy. */
export const quoted = (text: string): string =>
  /^[\p{L}\d_./:@-]+$/u.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
