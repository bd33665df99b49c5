import { FR_CHECKS } from '../../../src/diagnosis/rules/words/fr-checks.ts';
import { FR_EVENTS } from '../../../src/reports/rules/words/fr-changes.ts';
import { FR_GUESTS } from '../../../src/reports/rules/words/fr-guests.ts';
import { FR_VOCABULARY } from '../../../src/reports/rules/words/fr-vocabulary.ts';
import remediesByCode from './fr-remedies.json' with { type: 'json' };
import texts from './fr.json' with { type: 'json' };
import { guestWords } from './guest-words.ts';

/** The name of a check says what is true if it passes, so it must never stand for a finding with the same code. */
const checks = Object.fromEntries(Object.entries(FR_CHECKS).map(([code, name]) => [`check:${code}`, name]));
const remedies = Object.fromEntries(Object.entries(remediesByCode).map(([code, text]) => [`remedy:${code}`, text]));

export const words = {
  ...texts,
  ...remedies,
  ...checks,
  ...guestWords(FR_GUESTS.reasons),
  ...FR_VOCABULARY.causes,
  ...FR_EVENTS,
};
