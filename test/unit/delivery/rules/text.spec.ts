import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fitted, inHtml, inMarkdown } from '../../../../src/delivery/rules/receivers/text.ts';
import { ticketNewsIn } from '../../../../src/delivery/tickets/rules/ticket.ts';

const SEEDED = { seed: 19, numRuns: 500 };
const text = fc.string({
  unit: fc.oneof(fc.constantFrom(...'<>&@*\\[a'), fc.string({ unit: 'grapheme', maxLength: 1 })),
  size: 'medium',
});

it('cuts a text to its limit, and never inside a character or an escape', async () => {
  const property = fc.property(text, fc.integer({ min: 3, max: 120 }), (given, bytes) => {
    const html = fitted(given, bytes, inHtml);
    const markdown = fitted(given, bytes, inMarkdown);
    for (const cut of [html, markdown])
      expect([Buffer.byteLength(cut) <= bytes, cut.isWellFormed()]).toEqual([true, true]);
    expect(html).not.toMatch(/[<>]|&(?!amp;|lt;|gt;)/);
    expect(markdown.replace(/\\./g, '')).not.toMatch(/[\\*[<]|@(?!\u200b)/);
    if (Buffer.byteLength(given) <= bytes) expect(fitted(given, bytes)).toBe(given);
  });
  await fc.assert(property, SEEDED);
});

it('reads any answer of a ticket system into something that can be stored and linked', async () => {
  const field = fc.oneof(fc.jsonValue(), fc.string({ unit: 'binary' }), fc.constantFrom('..', 'https://psa.example/1'));
  const answer = fc.oneof(
    fc.jsonValue(),
    fc.record({ ticket: fc.record({ id: field, number: field, state: field, url: field }) }),
  );
  const property = fc.property(answer, (given) => {
    const { foreignId = 'x', number, url } = ticketNewsIn(given) ?? {};
    for (const name of [foreignId, number ?? 'x']) expect(name).toMatch(/^[^.\0][^\0]{0,199}$/);
    expect(url ?? 'https://').toMatch(/^https?:\/\//);
  });
  await fc.assert(property, SEEDED);
});
