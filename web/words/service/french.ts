import { FR_CHECKS } from '../../../src/reports/rules/words/fr-checks.ts';
import { FR_VOCABULARY } from '../../../src/reports/rules/words/fr-vocabulary.ts';
import texts from './fr.json' with { type: 'json' };

export const words = { ...texts, ...FR_CHECKS, ...FR_VOCABULARY.causes, ...FR_VOCABULARY.changeKinds };
