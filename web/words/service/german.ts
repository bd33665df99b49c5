import { DE_CHECKS } from '../../../src/diagnosis/rules/words/de-checks.ts';
import { DE_EVENTS } from '../../../src/reports/rules/words/de-changes.ts';
import { DE_GUESTS } from '../../../src/reports/rules/words/de-guests.ts';
import { DE_VOCABULARY } from '../../../src/reports/rules/words/de-vocabulary.ts';
import remedies from './de-remedies.json' with { type: 'json' };
import texts from './de.json' with { type: 'json' };
import { wordsByCode } from './by-code.ts';

export const words = {
  ...texts,
  ...wordsByCode(remedies, DE_CHECKS, DE_GUESTS.reasons),
  ...DE_VOCABULARY.causes,
  ...DE_EVENTS,
};
