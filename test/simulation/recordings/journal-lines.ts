export interface JournalLine {
  readonly second: number;
  readonly words: string;
}

/**
 * Reads what `look-journal.sh` prints, oldest first. A series of failures becomes its beginning and its end.
 * @param offsetSeconds how far the wall clock is ahead of the times that are wanted
 */
export const linesOf = (journal: string, offsetSeconds: number): JournalLine[] =>
  journal.split(/^boot /m).flatMap((boot) => {
    const [, uptime, wallClock] = boot.split(' ', 3);
    const bootSecond = Number(wallClock) - Number(uptime) - offsetSeconds;
    const lines = [...boot.matchAll(/^([\d.]+) (.*)/gm)].toReversed().flatMap(([, at, words = '']) => {
      const second = bootSecond + Number(at);
      const lengthMs = /^unconnected (\d+)/.exec(words)?.[1];
      if (lengthMs === undefined) return [{ second, words }];
      return [
        { second: second - Number(lengthMs) / 1_000, words: 'first failure' },
        { second, words: 'last failure' },
      ];
    });
    return lines.toSorted((a, b) => a.second - b.second);
  });
