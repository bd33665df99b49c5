import type { ReportDocument } from './document.ts';
import { localPeriod, writtenTime } from './formats.ts';
import { ARCHIVE_WORDS } from './words/archive.ts';
import { wordsIn } from './words/words.ts';

export type ReportInArchive = Omit<ReportDocument, 'tables'>;

/** The page that says what an archive has, and how to check it. */
export const archivePage = (reports: readonly ReportInArchive[]): string => {
  const [first] = reports;
  if (!first) throw new RangeError('an archive has reports');
  const { id, language, customer, issuer, period, timeZone, madeAt } = first;
  const [words, says] = [wordsIn(language), ARCHIVE_WORDS[language]];
  const { about } = words.summary;
  const local = localPeriod(period, timeZone);
  const head = [
    about(words.customer, customer?.name ?? words.everything),
    ...(issuer === null ? [] : [about(words.provider, issuer)]),
    about(
      words.period,
      words.until(writtenTime(local.from, language), writtenTime(local.to, language), local.timeZone),
    ),
    words.madeOn(writtenTime(madeAt, language)),
    about(words.reportId, id),
  ];
  const caveats = new Set(reports.flatMap(({ caveat }) => caveat ?? []));
  const titles = reports.map(({ kind, title }) => `  ${`reports/${kind}.pdf`.padEnd(26)}${title}`);
  return `${[says.title, head.join('\n'), ...caveats, says.page(titles.join('\n'))].join('\n\n')}\n`;
};
