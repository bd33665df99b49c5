import { describe, expect, it } from 'vitest';
import { ipRange, isWithin, standardRanges } from '../../../src/kernel/ip-range.ts';

describe('an address or a range', () => {
  it.each([
    ['198.51.100.0/24', '198.51.100.0/24'],
    ['198.51.100.7/32', '198.51.100.7'],
    ['0.0.0.0/0', '0.0.0.0/0'],
    ['2001:0DB8:0::/48', '2001:db8::/48'],
    ['::ffff:198.51.100.7', '198.51.100.7'],
  ])('%s is read as %s', (text, standard) => expect(ipRange(text)?.text).toBe(standard));

  it.each([
    '198.51.100.7/24',
    '198.51.100.0/33',
    '198.51.100.0/024',
    '198.51.100.0/',
    '198.51.100/24',
    '/24',
    '',
    '010.0.0.1',
    '10.0.0.01',
    '10.0.0.1-10.0.0.9',
    ' 10.0.0.1',
    '10.0.0.1\n',
    '10.0.0.1 } accept',
    'example.org',
    '2001:db8::1/64',
    '2001:db8::/129',
    'fe80::1%eth0',
    '::ffff:10.0.0.0/8',
    '10.0.0.0/255.0.0.0',
  ])('%j is refused', (text) => expect(ipRange(text)).toBeNull());

  it('contains its first and last address, and none of the other family', () => {
    const within = (address: string) => isWithin(address, ['198.51.100.128/25', '::/1']);
    expect(['198.51.100.128', '::ffff:198.51.100.255', '2001:db8::1'].map(within)).toEqual([true, true, true]);
    expect(['198.51.100.127', '198.51.101.0', 'fd00::1', 'name'].map(within)).toEqual([false, false, false, false]);
  });

  it('is listed once, however it is written', () => {
    expect(standardRanges(['2001:DB8::1', '2001:db8:0::1/128', 'name'])).toEqual(['2001:db8::1']);
  });
});
