import { readFileSync } from 'node:fs';
import { journalIn, type JournalBoot } from '../../../src/corosync/tools/journal.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { firstViolation, pick, type Target } from '../target.ts';

const seeds = textSeeds(
  ['duo-1', 'duo-2'].map((node) =>
    readFileSync(new URL(`../../fixtures/journals/${node}.txt`, import.meta.url), 'utf8'),
  ),
  ['complete', 'shutdown', 'boot ', ' members', ' hang 9999999999999', ' ring 1.', '\r', '\0'],
);

const journal: Target<string, JournalBoot[]> = {
  name: 'journal',
  weight: 1,
  draw: (chance) => mutatedText(pick(seeds.texts, chance), chance, seeds),
  read: journalIn,
  takes: (boots) => boots.length > 0,
  judge: (text, boots) => {
    const parts = `\n${text}`.split(/[\n\r\u2028\u2029]boot /).slice(1);
    const linesOf = (index: number): string[] => (parts[index] ?? '').trimEnd().split('\n').slice(1);
    const complete = boots.flatMap(({ entries, wasShutDown }, index) =>
      entries ? { entries, lines: linesOf(index).slice(Number(wasShutDown)) } : [],
    );
    const wordsOf = (lines: readonly string[]): string => String(lines.map((line) => line.split(' ')[1]).toSorted());
    return firstViolation(
      ['another number of boots', () => boots.length === 0 || boots.length === parts.length],
      ['another boot', () => boots.every(({ id }, index) => parts[index]?.startsWith(id))],
      ['a shutdown', () => boots.every(({ wasShutDown }, index) => wasShutDown === (linesOf(index)[0] === 'shutdown'))],
      ['entries without their end', () => complete.every(({ lines }) => lines.at(-1) === 'complete')],
      [
        'other entries',
        () =>
          complete.every(
            (one) => wordsOf(one.lines.slice(0, -1)) === String(one.entries.map(({ kind }) => kind).toSorted()),
          ),
      ],
      [
        'a time that is none',
        () => complete.every(({ entries }) => entries.every(({ atMs }) => Number.isSafeInteger(atMs))),
      ],
    );
  },
};

export const journalTargets: readonly Target[] = [journal];
