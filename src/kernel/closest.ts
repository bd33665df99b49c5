/** How many letters must be inserted, deleted or replaced to turn one text into the other. */
const distance = (one: string, other: string): number => {
  let row = Array.from({ length: other.length + 1 }, (_, at) => at);
  for (const [line, letter] of one.split('').entries()) {
    const next = [line + 1];
    for (const [at, above] of row.slice(1).entries())
      next.push(Math.min(above + 1, (next[at] ?? 0) + 1, (row[at] ?? 0) + Number(letter !== other[at])));
    row = next;
  }
  return row.at(-1) ?? 0;
};

/** The word that was probably meant, if one differs in no more than this many letters. */
export const closestTo = (text: string, words: readonly string[], most: number): string | undefined =>
  words
    .filter((word) => Math.abs(word.length - text.length) <= most)
    .map((word) => ({ word, letters: distance(text, word) }))
    .filter(({ letters }) => letters <= most)
    .toSorted((a, b) => a.letters - b.letters)[0]?.word;
