import { BlockList, isIP } from 'node:net';
import { readPortTest, type PortTest } from '../../../src/corosync/qnetd/port-test.ts';
import { portTraffic, type PortTraffic } from '../../../src/corosync/qnetd/port-traffic.ts';
import { addressText } from '../../../src/kernel/ip-address.ts';
import { ipRange, type IpRange } from '../../../src/kernel/ip-range.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { firstViolation, pick, type Target } from '../target.ts';

const RANGES = textSeeds(
  ['198.51.100.0/24', '10.0.0.0/8', '203.0.113.7', '2001:db8::/32', '2001:DB8:0:1::/64', '::ffff:10.0.0.1', '::/0'],
  ['/', '/0', '/32', '/128', '.0', '::', 'ffff', '00'],
);

/** Asks Node's own implementation. */
const covers = (text: string, { family, first, last }: IpRange): boolean => {
  const [address = '', length = family === 4 ? '32' : '128'] = text.split('/');
  const list = new BlockList();
  list.addSubnet(address, Number(length), `ipv${family}`);
  return [first, last].every((value) => list.check(addressText({ family, value }), `ipv${family}`));
};

const range: Target<string, IpRange | null> = {
  name: 'ip-range',
  weight: 8,
  draw: (chance) => mutatedText(pick(RANGES.texts, chance), chance, RANGES),
  read: ipRange,
  takes: (reading) => reading !== null,
  judge: (text, reading) =>
    reading &&
    firstViolation(
      ['an address that Node refuses', () => isIP(text.split('/')[0] ?? '') !== 0],
      ['characters that mean something to nft', () => /^[0-9a-f.:]+(\/\d+)?$/.test(reading.text)],
      ['a standard notation that is read differently', () => ipRange(reading.text)?.last === reading.last],
      ['addresses outside the range', () => covers(reading.text, reading)],
    ),
};

const TESTS = textSeeds(
  ['connected\n', 'loopback\n', 'unresolved\n', 'failed No route to host\n', 'timeout 40000 40002 40014\n'],
  ['connected', 'timeout', 'failed ', 'Connection refused', 'timed out'],
);

const test: Target<string, PortTest> = {
  name: 'port-test',
  weight: 4,
  draw: (chance) => mutatedText(pick(TESTS.texts, chance), chance, TESTS),
  read: readPortTest,
  takes: ({ result }) => result !== 'unclear',
  judge: (text, reading) =>
    firstViolation(
      ['connected without saying so', () => reading.result !== 'connected' || text.trimEnd().endsWith('connected')],
      [
        'a port that was not printed',
        () => reading.result !== 'timed-out' || reading.sourcePorts.every((port) => text.includes(String(port))),
      ],
    ),
};

const ATTEMPTS = textSeeds(
  ['10.77.9.20 40000 0 3\n10.77.9.20 40002 1 4\n', '2001:db8::1 50000 7 10\n'],
  [' ', '::', '65535', '10.77.7.7'],
);
const printed = (stdout: string) => ({ exitCode: 0, stdout, stderr: '' });

const traffic: Target<string, PortTraffic | null> = {
  name: 'port-traffic',
  weight: 4,
  draw: (chance) => mutatedText(pick(ATTEMPTS.texts, chance), chance, ATTEMPTS),
  read: (text) =>
    portTraffic(new Map(Object.entries({ attempts: printed(text), loaded: printed('yes'), admitted: printed('') }))),
  takes: (reading) => reading !== null,
  judge: (text, reading) =>
    reading &&
    firstViolation(
      ['something other than an address', () => reading.attempts.every(({ address }) => isIP(address) !== 0)],
      ['a line was skipped', () => reading.attempts.length === text.trim().split('\n').filter(Boolean).length],
    ),
};

export const firewallTargets: readonly Target[] = [range, test, traffic];
