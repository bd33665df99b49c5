import type { Language } from '../../kernel/language.ts';
import type { Tally } from './protection.ts';

const ENGLISH = {
  notApplicable: 'Umpire knows only the guests of Proxmox VE.',
  none: 'No guest would need a restart.',
  notKnown: 'The guests are not known.',
  restarting: (n: number, total: number): string =>
    `${n} of ${total} ${total === 1 ? 'guest' : 'guests'} would restart`,
  confirmed: (n: number): string => `${n} as confirmed by a person`,
  outdated: (n: number): string => `${n} with outdated data`,
  unknown: (n: number): string => `and for ${n} it is unknown`,
  memory: 'but memory may be short',
};

const WORDS: Readonly<Record<Language, typeof ENGLISH>> = {
  en: ENGLISH,
  de: {
    notApplicable: 'Umpire kennt nur die Gäste von Proxmox VE.',
    none: 'Kein Gast müsste neu starten.',
    notKnown: 'Die Gäste sind nicht bekannt.',
    restarting: (n, total) => `${n} von ${total} ${total === 1 ? 'Gast würde' : 'Gästen würden'} neu starten`,
    confirmed: (n) => `${n} von einer Person bestätigt`,
    outdated: (n) => `${n} mit veralteten Daten`,
    unknown: (n) => `und bei ${n} ist es unbekannt`,
    memory: 'aber der Arbeitsspeicher könnte knapp sein',
  },
  fr: {
    notApplicable: 'Umpire ne connaît que les invités de Proxmox VE.',
    none: 'Aucun invité n’aurait à redémarrer.',
    notKnown: 'Les invités ne sont pas connus.',
    restarting: (n, total) =>
      `${total === 1 ? 'Invité qui redémarrerait' : 'Invités qui redémarreraient'} : ${n} sur ${total}`,
    confirmed: (n) => `${n} selon la confirmation d’une personne`,
    outdated: (n) => `${n} avec des données anciennes`,
    unknown: (n) => `et pour ${n}, on ne le sait pas`,
    memory: 'mais la mémoire pourrait manquer',
  },
};

/** The line that people see everywhere. */
export const headlineOf = ({ verdict, counts }: Tally, language: Language): string => {
  const words = WORDS[language];
  const { total, restarting, unknown, confirmed = 0 } = counts;
  if (verdict === 'not_applicable') return words.notApplicable;
  if (total === 0) return verdict === 'protected' ? words.none : words.notKnown;
  const outdated = restarting - counts.protected;
  const parts = [
    words.restarting(restarting, total),
    confirmed > 0 && words.confirmed(confirmed),
    outdated > 0 && words.outdated(outdated),
    unknown > 0 ? words.unknown(unknown) : verdict === 'unknown' && words.memory,
  ];
  return `${parts.filter(Boolean).join(', ')}.`;
};
