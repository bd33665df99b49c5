import { describe, expect, it } from 'vitest';
import { wordsIn } from '../../../../src/reports/rules/words/words.ts';
import { breaksOfAMonth } from './short-breaks.ts';

describe('what ended by itself', () => {
  it('takes six lines for 300 sites whose addresses change every night', () => {
    expect(breaksOfAMonth().lines({ customer: null, language: 'en' }, wordsIn('en'))).toEqual([
      'Connection lost: 9,009 times, up to 95 seconds.',
      'Server away: 600 times, up to 4 minutes.',
      'Service restarted: 4 times, up to 20 seconds.',
      'No check possible: 2 times, up to 50 seconds.',
      'Arbiter away: once, for 70 seconds.',
      'Most often: Customer 7 (41), Customer 20 (36), Customer 3 (34).',
    ]);
  });

  it('names no customer in the report of one', () => {
    const lines = breaksOfAMonth().lines({ customer: { id: '7', name: 'Customer 7' }, language: 'de' }, wordsIn('de'));
    expect(lines).toHaveLength(5);
    expect(lines.join()).not.toContain('Customer');
  });
});
