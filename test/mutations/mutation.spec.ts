import { describe, expect, it } from 'vitest';
import { mutate } from './mutation.ts';
import { isCatch, withTitles, withWords } from './results.ts';

describe('A mutation', () => {
  const mutation = { what: 'adds', file: 'src/some.sh', from: '$a', to: '$& + $1' };

  it('replaces its text literally', () => {
    expect(mutate('echo $a', mutation)).toBe('echo $& + $1');
  });

  it('is refused unless its text occurs once, and changes', () => {
    expect(() => mutate('echo', mutation)).toThrow('0 times');
    expect(() => mutate('echo $a $a', mutation)).toThrow('2 times');
    expect(() => mutate('echo $a', { ...mutation, to: '$a' })).toThrow('changes nothing');
  });

  it.each([
    ['a test', 'AssertionError: expected 1 to be 2', true],
    ['a test', 'Error: expected 409 "Conflict", got 202 "Accepted"', true],
    ['a test', null, false],
    ['a test', 'TypeError: x is not a function', false],
    ['a test', 'TestTimeoutError: Test timed out in 5000ms.', true],
    ['a test', 'Error: Timed out in waitUntil!', true],
    ['a test', 'Error: duo-1 was not looked at for 2000 ms, more than 1500 ms', false],
    ['', 'AssertionError: expected 1 to be 2', false],
  ])('is caught only by an assertion or a timeout in a test: %j, %s', (title, failure, isCaught) => {
    expect(isCatch({ file: 'some.spec.ts', title, failure })).toBe(isCaught);
  });

  it('is tried on the tests that a proof names, whatever fills their placeholders', () => {
    const titles = withWords(['gives %s its vote (invariant 1)', '$what: refused']);
    const all = ['gives duo its vote (invariant 1)', 'a twin: refused', 'gives duo its vote'];
    expect(all.filter((title) => titles.test(title))).toEqual(all.slice(0, 2));
    expect(all.filter((title) => withTitles(['gives duo its vote']).test(title))).toEqual(all.slice(2));
  });
});
