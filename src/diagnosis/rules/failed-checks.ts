import type { Finding } from '../../kernel/finding.ts';
import type { CheckCode } from '../../kernel/findings/conformance.ts';
import type { Language } from '../../kernel/language.ts';
import { CHECK_NAMES } from './words/checks.ts';
import { CURES, OTHER_CURES } from './words/cures.ts';

/** They are part of a headline. The findings have the rest. */
const MOST_NAMED = 3;

/** See `fileObstacleOf`. */
const FILE_OBSTACLES = ['replaced', 'altered', 'file'] as const;

interface Phrases {
  readonly failed: (count: number) => string;
  readonly uncheckable: string;
  readonly replaced: string;
  readonly quoted: (title: string) => string;
  readonly more: (count: number) => string;
}

const PHRASES: Readonly<Record<Language, Phrases>> = {
  en: {
    failed: (count) => (count > 1 ? 'Failed checks:' : 'Failed check:'),
    uncheckable: 'Can no longer be checked:',
    replaced: 'Its corosync.conf has been replaced by a file without the running quorum device.',
    quoted: (title) => `“${title}”`,
    more: (count) => `${count} more`,
  },
  de: {
    failed: (count) => (count > 1 ? 'Fehlgeschlagene Prüfungen:' : 'Fehlgeschlagene Prüfung:'),
    uncheckable: 'Nicht mehr prüfbar:',
    replaced: 'Seine corosync.conf wurde durch eine Datei ohne das laufende Quorum-Device ersetzt.',
    quoted: (title) => `„${title}“`,
    more: (count) => (count > 1 ? `${count} weitere` : 'eine weitere'),
  },
  fr: {
    failed: (count) => (count > 1 ? 'Contrôles en échec :' : 'Contrôle en échec :'),
    uncheckable: 'Ne peut plus être contrôlé :',
    replaced: 'Son corosync.conf a été remplacé par un fichier sans le dispositif de quorum en service.',
    quoted: (title) => `« ${title} »`,
    more: (count) => (count > 1 ? `${count} autres` : 'un autre'),
  },
};

/** The `detail` of the cause: each check once, as `code` or `code:obstacle`. It is stored, and put into words for each reader. */
export const checksIn = (findings: readonly Finding[]): string => {
  const checks = findings.map(({ code, params: { obstacle } }) => (obstacle ? `${code}:${String(obstacle)}` : code));
  return [...new Set(checks)].join(' ');
};

const isCheck = (code: string): code is CheckCode => Object.hasOwn(CURES, code);

const listed = (label: string, codes: readonly CheckCode[], language: Language): string[] => {
  const { quoted, more } = PHRASES[language];
  const titles = codes.slice(0, MOST_NAMED).map((code) => quoted(CHECK_NAMES[language][code] ?? code));
  const rest = codes.length > MOST_NAMED ? [more(codes.length - MOST_NAMED)] : [];
  return codes.length === 0 ? [] : [`${label} ${new Intl.ListFormat(language).format([...titles, ...rest])}.`];
};

/** Reads what `checksIn` has written. The detail may be empty: customers get none of an arbiter. */
const readChecks = (detail: string) => {
  const checks = detail.split(' ').flatMap((word) => {
    const [code = '', obstacle] = word.split(':');
    return isCheck(code) ? [{ code, obstacle }] : [];
  });
  const failed = [...new Set(checks.flatMap(({ code, obstacle }) => (obstacle === 'unknown' ? [] : code)))];
  const uncheckable = checks.map(({ code }) => code).filter((code) => !failed.includes(code));
  const file = FILE_OBSTACLES.find((one) => checks.some(({ obstacle }) => obstacle === one));
  return { failed, uncheckable, file };
};

/** Names the checks after the opening sentence. */
export const withChecks = (opening: string, detail: string, language: Language): string => {
  const { failed, uncheckable, file } = readChecks(detail);
  const phrases = PHRASES[language];
  return [
    opening,
    ...(file && file !== 'file' ? [phrases.replaced] : []),
    ...listed(phrases.failed(failed.length), failed, language),
    ...listed(phrases.uncheckable, uncheckable, language),
  ].join(' ');
};

/** That of the first failed check, unless the file is in the way. */
export const cureOf = (detail: string): Readonly<Record<Language, string>> => {
  const { failed, uncheckable, file } = readChecks(detail);
  if (file) return OTHER_CURES[file];
  return failed[0] ? CURES[failed[0]] : OTHER_CURES[uncheckable.length > 0 ? 'uncheckable' : 'unnamed'];
};
