import { FR_CHECKS } from '../../../src/reports/rules/words/fr-checks.ts';
import { FR_VOCABULARY } from '../../../src/reports/rules/words/fr-vocabulary.ts';
import texts from './fr.json' with { type: 'json' };

/** The name of a check says what is true if it passes, so it must never stand for a finding with the same code. */
const checks = Object.fromEntries(Object.entries(FR_CHECKS).map(([code, name]) => [`check:${code}`, name]));

export const words = { ...texts, ...checks, ...FR_VOCABULARY.causes, ...FR_VOCABULARY.changeKinds };
