import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { termsIn, type Term } from '../../../../src/overview/rules/filter-terms.ts';
import { repeats } from '../../../runner/selection.ts';

const SEEDED = { seed: 18, numRuns: repeats(2_000) };

const written = ({ where, text, isNegated }: Term): string =>
  `${isNegated ? '-' : ''}${where === 'state' || where === 'severity' ? text : `${where === 'anywhere' ? '' : `${where}:`}"${text}"`}`;

describe('a filter', () => {
  it.each([
    ['hansen-pve  At-Risk', '"hansen-pve" at-risk'],
    ['-Customer: Krüger', '-customer:"kruger"'],
    ['customer:„Spedition Krüger“ lost', 'customer:"spedition kruger" lost'],
    ['"lost" arbiter:lost psa:4711', '"lost" arbiter:"lost" "psa:4711"'],
    ['a - "b c', '"a" "b c"'],
    ['-customer:', ''],
    ['Lost Property A/S / pve at risk', '"lost property a/s" "pve" at-risk'],
    ['Hansen Bakery/bakery -error', '"hansen bakery" "bakery" -error'],
    ['no vote', 'none'],
    ['psa:47/11 "at risk" no vote yet', '"psa:47/11" "at risk" none'],
  ])('%s means %s', (filter, meaning) => {
    expect(termsIn(filter).map(written).join(' ')).toBe(meaning);
  });

  it('is read back as it was written', async () => {
    const text = fc.stringMatching(/^[a-z:-]([a-z: -]{0,8}[a-z])?$/);
    const term = fc.record({
      where: fc.constantFrom('anywhere', 'customer', 'arbiter'),
      text,
      isNegated: fc.boolean(),
    });
    const property = fc.property(fc.array(term), (terms) => {
      expect(termsIn(terms.map(written).join(' '))).toEqual(terms);
    });
    await fc.assert(property, SEEDED);
  });

  it('can be any text, and has no empty term', async () => {
    const piece = fc.oneof(fc.constantFrom('-', '"', '„', ' ', ':', 'customer:', 'ok'), fc.string({ unit: 'binary' }));
    await fc.assert(
      fc.property(fc.array(piece), (pieces) => termsIn(pieces.join('')).every(({ text }) => text.trim() !== '')),
      SEEDED,
    );
  });
});
