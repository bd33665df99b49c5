import { describe, expect, it } from 'vitest';

import { isDisturbing } from './disturbances.ts';
import { isCausedByTests, lossesIn } from './losses.ts';
import type { QuorumSample, Sample } from './record.ts';
import { SampleRecord } from './record.ts';

const whole = { quorate: true, expectedVotes: 3, totalVotes: 3, quorum: 2, deviceVotes: 1, flags: 450 };
const MARKS: Readonly<Record<string, QuorumSample | null>> = {
  q: whole,
  a: { ...whole, totalVotes: 2 },
  '-': { ...whole, quorate: false, totalVotes: 1, deviceVotes: 0 },
  x: null,
};

/** One sample a second: `q` quorate with both nodes, `a` quorate alone, `-` inquorate, `x` corosync down, blank for no sample. */
const samplesOf = (pattern: string): Sample[] =>
  [...pattern].flatMap((mark, second) =>
    mark === ' ' ? [] : [{ at: second * 1000, steady: second * 1000, quorum: MARKS[mark] ?? null }],
  );

/** The seconds of the losses that fail a test, for a cluster whose two nodes have the same samples. */
function failingAt(pattern: string, disturbedAt: readonly number[], testStart: number): number[] {
  const series = ['duo-1', 'duo-2'].map((node) => ({ node, cluster: 'duo', samples: samplesOf(pattern) }));
  const record = new SampleRecord(series, 0, (pattern.length - 1) * 1000);
  const doings = { disturbances: disturbedAt.map((second) => second * 1000), testStart: testStart * 1000 };
  const failing = lossesIn(record).filter((loss) => !isCausedByTests(loss, record, doings));
  return [...new Set(failing.map(({ at }) => at / 1000))];
}

const wholeFor = (seconds: number): string => 'q'.repeat(seconds);

describe('a loss of quorum', () => {
  it('is not assumed for the time in which the whole machine was suspended', () => {
    const samples = samplesOf('qqqq').map((one) => (one.at < 2_000 ? one : { ...one, at: one.at + 20_000 }));
    expect(lossesIn(new SampleRecord([{ node: 'duo-1', cluster: 'duo', samples }], 0, 23_000))).toEqual([]);
  });

  it.each([
    ['nothing was disturbed', 'qq-qq', [], 0, 2],
    ['it is corosync that has ended', 'qqxxx', [], 0, 2],
    ['a node is no longer sampled', `qq${' '.repeat(20)}`, [], 0, 16],
    ['the disturbance came after it', 'qq-qq', [3], 0, 2],
    ['the cluster has recovered from an earlier test', `qaa${wholeFor(15)}-`, [1], 5, 18],
  ])('fails the test if %s', (_, pattern, disturbedAt, testStart, second) => {
    expect(failingAt(pattern, disturbedAt, testStart)).toEqual([second]);
  });

  it.each([
    ['that test has disturbed the cluster before', `${wholeFor(30)}-`, [1], 0],
    ['an earlier test has only just done so', 'qqqq-', [1], 2],
    ['a node has been away since an earlier test', `q${'a'.repeat(30)}-`, [1], 5],
    ['the nodes have been off since an earlier test', `qq${' '.repeat(30)}x-q`, [1], 5],
    ['the cluster was never whole for long', `qa${wholeFor(14)}a${wholeFor(14)}-`, [1], 5],
  ])('does not fail the test if %s', (_, pattern, disturbedAt, testStart) => {
    expect(failingAt(pattern, disturbedAt, testStart)).toEqual([]);
  });
});

describe('a command of a test', () => {
  it.each([
    'systemctl stop corosync-qdevice corosync',
    'systemctl reset-failed; systemctl restart corosync corosync-qdevice',
    'systemctl disable --now corosync.service',
    'systemctl kill --kill-whom=main --signal=STOP corosync',
    'corosync-quorumtool -e 4',
    'cat >/etc/pve/corosync.conf.new && mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf',
    'apt-get install -qq /var/tmp/corosync-qdevice.deb /var/tmp/corosync.deb',
    'ip -4 addr flush dev eth0',
    'systemctl poweroff',
  ])('disturbs a node: %s', (command) => {
    expect(isDisturbing(command)).toBe(true);
  });

  it.each([
    'systemctl restart corosync-qdevice',
    'systemctl stop corosync-qdevice; rm -r /etc/corosync/qdevice',
    'systemctl restart ssh; pidof corosync',
    'corosync-quorumtool -s',
    'corosync-cmapctl -g totem.config_version',
    'cat /etc/pve/corosync.conf',
    'apt-get -qy install corosync-qdevice',
    'nft list tables',
    'touch /run/reboot-required',
  ])('excuses no loss: %s', (command) => {
    expect(isDisturbing(command)).toBe(false);
  });
});
