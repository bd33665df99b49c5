import type { ProofSummary, TestKind } from '../../../changes/rules/jobs/proof.ts';
import { iso } from '../../../kernel/time.ts';
import { writtenCount } from '../formats.ts';

const WORDS = {
  en: {
    'prove-arbiter': 'proofs passed',
    'sync-standby': 'tests of the standby passed',
    of: 'of',
    last: 'the last on',
  },
  de: {
    'prove-arbiter': 'Prüfungen bestanden',
    'sync-standby': 'Prüfungen des Standby bestanden',
    of: 'von',
    last: 'die letzte am',
  },
  fr: {
    'prove-arbiter': 'tests réussis',
    'sync-standby': 'tests du secours réussis',
    of: 'sur',
    last: 'le dernier le',
  },
} as const;

/** "arbiter-1: 365 of 365 proofs passed, the last on 2026-12-31 (UTC)." */
export const proofsLine = (
  arbiter: string,
  kind: TestKind,
  { passed, total, lastPassedAt }: ProofSummary,
  language: keyof typeof WORDS,
): string => {
  const words = WORDS[language];
  const last = lastPassedAt === null ? '' : `, ${words.last} ${iso(lastPassedAt).slice(0, 10)} (UTC)`;
  const count = (value: number): string => writtenCount(value, language);
  return `${arbiter}: ${count(passed)} ${words.of} ${count(total)} ${words[kind]}${last}.`;
};
