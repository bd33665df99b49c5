import { DE_CHECKS } from '../../../src/diagnosis/rules/words/de-checks.ts';
import { DE_EVENTS } from '../../../src/reports/rules/words/de-changes.ts';
import { DE_GUESTS } from '../../../src/reports/rules/words/de-guests.ts';
import { DE_VOCABULARY } from '../../../src/reports/rules/words/de-vocabulary.ts';
import remediesByCode from './de-remedies.json' with { type: 'json' };
import texts from './de.json' with { type: 'json' };
import { guestWords } from './guest-words.ts';

/** The name of a check says what is true if it passes, so it must never stand for a finding with the same code. */
const checks = Object.fromEntries(Object.entries(DE_CHECKS).map(([code, name]) => [`check:${code}`, name]));
const remedies = Object.fromEntries(Object.entries(remediesByCode).map(([code, text]) => [`remedy:${code}`, text]));

export const words = {
  ...texts,
  ...remedies,
  ...checks,
  ...guestWords(DE_GUESTS.reasons),
  ...DE_VOCABULARY.causes,
  ...DE_EVENTS,
};
