import { describe, expect, it } from 'vitest';
import { areTwoPeople, shownTo, FIRST_ADMIN_TOKEN, type Bearer } from '../../../src/kernel/bearer.ts';

const bearer = (id: string, lineage: readonly string[] = []): Bearer => ({ id, lineage });
const madeBy = (maker: Bearer, id: string): Bearer => bearer(id, shownTo(maker));
const rotatedBy = (other: Bearer, { id, lineage }: Bearer): Bearer => bearer(id, shownTo(other, lineage));

const first = bearer(FIRST_ADMIN_TOKEN);
const anna = madeBy(first, 'anna');
const bert = madeBy(first, 'bert');
const person = bearer('0123abcd-0000-8000-8000-000000000000');

describe('whether two tokens count as two people', () => {
  it.each([
    ['the same token', anna, anna],
    ['a token and one that it made', anna, madeBy(anna, 'c')],
    ['a token and one that was made by one that it made', anna, madeBy(madeBy(anna, 'c'), 'd')],
    ['two tokens that one token made', madeBy(anna, 'c'), madeBy(anna, 'd')],
    ['the first admin token and one that it made', first, anna],
    ['the first admin token, also when another has rotated it, and one that it made', rotatedBy(anna, first), bert],
    ['a token and another’s that it rotated', anna, rotatedBy(anna, bert)],
    ['a token and another’s that was rotated by one that it made', anna, rotatedBy(madeBy(anna, 'c'), bert)],
    ['two tokens that one token rotated', rotatedBy(anna, bert), rotatedBy(anna, madeBy(first, 'c'))],
    ['a person and a token that they made', person, madeBy(person, 'c')],
    ['two tokens of one person', madeBy(person, 'c'), madeBy(person, 'd')],
  ])('%s: no, in either order', (_, one, other) => {
    expect(areTwoPeople(one, other)).toBe(false);
    expect(areTwoPeople(other, one)).toBe(false);
  });

  it.each([
    ['two tokens that the first admin token made', anna, bert],
    ['what two of these made', madeBy(anna, 'c'), madeBy(bert, 'd')],
    ['two tokens, one of them rotated by the first admin token', anna, rotatedBy(first, bert)],
    ['two persons', person, bearer(person.id.replace('abcd', 'abce'))],
    ['a person and a token that they never had', person, anna],
    ['a person and the first admin token', person, first],
  ])('%s: yes', (_, one, other) => {
    expect(areTwoPeople(one, other)).toBe(true);
    expect(areTwoPeople(other, one)).toBe(true);
  });
});
