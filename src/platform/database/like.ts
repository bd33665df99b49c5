/** A user's text within a pattern for `LIKE … ESCAPE '!'`. */
export const literally = (text: string): string => text.replace(/[!%_]/g, '!$&');

/** The pattern for a JSON array of texts that has this one. */
export const withItem = (text: string): string => `%${literally(JSON.stringify(text))}%`;
