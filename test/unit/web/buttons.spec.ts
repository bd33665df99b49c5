import { describe, expect, it } from 'vitest';
import { CAUSES } from '../../../src/diagnosis/rules/cause.ts';
import { wordsIn } from '../../../src/reports/rules/words/words.ts';
import { read } from '../../architecture/house.ts';

type Dictionary = Readonly<Record<string, string>>;

const dictionaryIn = (path: string): Dictionary => JSON.parse(read(`web/words/${path}.json`)) as Dictionary;

const ENGLISH = Object.fromEntries(Object.keys(dictionaryIn('de')).map((text) => [text, text]));
const DICTIONARIES = { en: ENGLISH, de: dictionaryIn('de'), fr: dictionaryIn('fr') };

/** What a text has in quotation marks, except for values, commands, and the state of HA. */
const quotedIn = (text: string): string[] =>
  [...text.matchAll(/“(.+?)”|„(.+?)“|«\s(.+?)\s»/g)]
    .map(([, en, de, fr]) => en ?? de ?? fr ?? '')
    .filter((words) => !/\{\w+\}|^(sudo )?umpire |^freeze$/.test(words));

const missingLabels = (texts: readonly string[], dictionary: Dictionary): string[] => {
  const labels = new Set(Object.values(dictionary).map((label) => label.toLowerCase()));
  return texts.flatMap(quotedIn).filter((words) => !labels.has(words.toLowerCase()));
};

describe('advice names what the dashboard shows', () => {
  it.each(['en', 'de', 'fr'] as const)('wherever it quotes a label, in %s', (language) => {
    const remedies = language === 'en' ? {} : dictionaryIn(`service/${language}-remedies`);
    const texts = [DICTIONARIES[language], remedies].flatMap((each) => Object.values(each));
    expect(missingLabels(texts, DICTIONARIES[language])).toEqual([]);
  });

  it('and a label that is gone is noticed', () => {
    expect(missingLabels(['Plan “Reconcile”, or “Repair”.'], ENGLISH)).toEqual(['Repair']);
  });

  // German splits the verb: "gleichen Sie den Cluster ab".
  it.each([
    ['en', /reconcile/i],
    ['de', /gleichen/i],
    ['fr', /réconcilie/i],
  ] as const)('where an incident says to reconcile, as do the button and the reports, in %s', (language, verb) => {
    const values = { hosts: 'pve-1', isPlural: false, subject: 'duo', detail: '' };
    const advice = Object.values(CAUSES)
      .filter(({ next }) => /reconcile the cluster/i.test(next(values).en))
      .map(({ next }) => next(values)[language]);
    const [, english = ''] = /\breconcile: t\('(.+)'\)/.exec(read('web/words/terms.ts')) ?? [];
    const button = DICTIONARIES[language][english] ?? '';

    expect(advice.length).toBeGreaterThan(0);
    expect([button, ...advice].filter((text) => !verb.test(text))).toEqual([]);
    expect(wordsIn(language).jobKinds.reconcile).toBe(button);
  });
});
