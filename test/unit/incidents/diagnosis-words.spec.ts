import { describe, expect, it } from 'vitest';
import { CAUSE_CODES, type Assessment, type CauseCode } from '../../../src/diagnosis/rules/cause.ts';
import { diagnosisOf } from '../../../src/diagnosis/rules/diagnosis.ts';

const assessed = (code: CauseCode, culprits = ['pve-2'], isAboutArbiter = false): Assessment => ({
  key: 'key',
  meaning: 'vote_missing',
  causes: [{ code, key: 'key', culprits, subject: culprits[0] ?? '', isAboutArbiter, action: null, detail: '5403' }],
});

describe('the words of a diagnosis', () => {
  it.each(CAUSE_CODES)('for %s are whole sentences, which differ in each language', (code) => {
    const { translations, ...english } = diagnosisOf(assessed(code, ['Pve-1', 'Pve-2']), 'provider');
    const texts = [english, translations.de, translations.fr].flatMap(({ what, next }) => [what, next]);
    for (const text of texts) expect(text).toMatch(/^\p{Lu}[^{}]*\.$/u);
    expect(new Set(texts).size).toBe(texts.length);
  });

  it.each(CAUSE_CODES)('for %s of an arbiter do not name it to a customer', (code) => {
    expect(JSON.stringify(diagnosisOf(assessed(code, ['north'], true), 'customer'))).not.toContain('north');
  });
});
