import { FR_CHECKS } from '../../../src/diagnosis/rules/words/fr-checks.ts';
import { FR_EVENTS } from '../../../src/reports/rules/words/fr-changes.ts';
import { FR_GUESTS } from '../../../src/reports/rules/words/fr-guests.ts';
import { FR_VOCABULARY } from '../../../src/reports/rules/words/fr-vocabulary.ts';
import remedies from './fr-remedies.json' with { type: 'json' };
import texts from './fr.json' with { type: 'json' };
import { wordsByCode } from './by-code.ts';

export const words = {
  ...texts,
  ...wordsByCode(remedies, FR_CHECKS, FR_GUESTS.reasons),
  ...FR_VOCABULARY.causes,
  ...FR_EVENTS,
};
