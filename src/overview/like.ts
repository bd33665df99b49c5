/** A user's text within a pattern for `LIKE … ESCAPE '!'`. */
export const literally = (text: string): string => text.replace(/[!%_]/g, '!$&');
