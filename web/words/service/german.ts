import { DE_CHECKS } from '../../../src/reports/rules/words/de-checks.ts';
import { DE_VOCABULARY } from '../../../src/reports/rules/words/de-vocabulary.ts';
import texts from './de.json' with { type: 'json' };

export const words = { ...texts, ...DE_CHECKS, ...DE_VOCABULARY.causes, ...DE_VOCABULARY.changeKinds };
