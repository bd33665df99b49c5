import { describe, expect, it } from 'vitest';
import { instant, MINUTE_MS } from '../../../../src/kernel/time.ts';
import {
  extentOf,
  isArbiterAtFault,
  evaluateLines,
  isWorthStoring,
  NOT_MEASURED,
  type MeasuredCluster,
  type ClusterLines,
  type Extent,
  type LineFigures,
} from '../../../../src/votes/rules/lines/line.ts';
import { figuresOf, withSample, type LineHistory, type Sample } from '../../../../src/votes/rules/lines/history.ts';

type Minute = (Partial<Sample> & { readonly isExcused?: boolean }) | null;

/** The figures after one sample a minute. Unless a minute says otherwise, the line is good and has eight heartbeats. */
const after = (minutes: number, minuteOf: (minute: number) => Minute, stored = NOT_MEASURED): LineFigures => {
  let history: LineHistory | undefined;
  for (let minute = 0; minute < minutes; minute += 1) {
    const given = minuteOf(minute);
    const good = { peer: 'a 1', circumstances: 'same', roundTripMs: 20, sent: 8 * minute, retransmitted: 0 };
    history = withSample(
      history,
      given && { ...good, ...given },
      given?.isExcused ?? false,
      instant(minute * MINUTE_MS),
    );
  }
  return figuresOf(history ?? expect.fail(), stored, instant((minutes - 1) * MINUTE_MS));
};

const GOOD: LineFigures = { roundTripMs: 20, retransmittedPercent: 0, reconnections: 0 };
const SLOW: LineFigures = { ...GOOD, roundTripMs: 900 };

describe('the figures of a line', () => {
  it('wait for enough samples', () => {
    expect(after(2, () => ({}))).toEqual(NOT_MEASURED);
    expect(after(3, () => ({}))).toEqual({ ...GOOD, retransmittedPercent: null });
    expect(after(14, () => ({}))).toEqual(GOOD);
  });

  it('count only what a connection has retransmitted since it was first seen', () => {
    expect(after(30, () => ({ retransmitted: 5_000 }))).toEqual(GOOD);
    expect(after(30, (minute) => ({ retransmitted: 5_000 + 2 * minute })).retransmittedPercent).toBe(25);
  });

  it('forget what is older than an hour', () => {
    const badAtFirst = (minute: number): Minute =>
      minute < 10 ? { roundTripMs: 4_000, retransmitted: 8 * minute } : { retransmitted: 72 };
    expect(after(60, badAtFirst)).toEqual({ roundTripMs: 683, retransmittedPercent: 15, reconnections: 0 });
    expect(after(61, badAtFirst)).toEqual(GOOD);
    expect(after(75, (minute) => (minute < 10 ? {} : null), SLOW)).toEqual(NOT_MEASURED);
  });

  it('count a new connection, even one with the port of the old', () => {
    expect(after(10, (minute) => ({ peer: `a ${minute}` })).reconnections).toBe(9);
    expect(after(10, (minute) => ({ sent: 8 * (minute % 5) })).reconnections).toBe(1);
  });

  it('count a break during which the node was missed, because a short one sends no message', () => {
    expect(after(40, (minute) => (minute % 2 === 0 ? { peer: `a ${minute}` } : null)).reconnections).toBe(19);
  });

  it.each<[string, (minute: number) => Minute]>([
    ['reboots', (minute) => (minute % 2 === 0 ? { peer: `a ${minute}`, circumstances: `${minute}` } : null)],
    ['restarts of qnetd or of nodes', (minute) => ({ peer: `a ${minute}`, circumstances: `${minute}` })],
    ['jobs', (minute) => ({ peer: `a ${minute}`, isExcused: true })],
    ['what is retransmitted while the arbiter is away', (minute) => ({ retransmitted: 8 * minute, isExcused: true })],
  ])('do not count %s', (_title, minuteOf) => {
    expect(after(40, minuteOf)).toEqual({ ...GOOD, retransmittedPercent: null });
  });

  it('are taken from the store until a restarted process knows better', () => {
    const stored = { roundTripMs: 900, retransmittedPercent: 30, reconnections: 9 };
    expect(after(1, () => ({}), stored)).toEqual(stored);
    expect(after(5, () => ({}), stored)).toEqual({ ...stored, roundTripMs: 20 });
    expect(after(20, () => ({}), stored)).toEqual({ ...GOOD, reconnections: 9 });
    expect(after(61, () => ({}), stored)).toEqual(GOOD);
  });
});

const linesWith = (figures: readonly LineFigures[], extent: Extent = 'node'): ClusterLines => ({
  extent,
  nodes: figures.map((line, at) => ({ nodeId: at + 1, ...line })),
});

describe('a line', () => {
  const codesFor = (line: LineFigures) =>
    evaluateLines([{ nodeId: 1, name: 'pve1', address: '192.168.1.11' }], linesWith([line])).flatMap(({ findings }) =>
      findings.map(({ code }) => code),
    );

  it('is bad only beyond what the vote endures', () => {
    expect(codesFor({ roundTripMs: 500, retransmittedPercent: 10, reconnections: 5 })).toEqual([]);
    expect(codesFor({ roundTripMs: 501, retransmittedPercent: 11, reconnections: 6 })).toEqual([
      'line_slow',
      'line_loses_packets',
      'line_reconnects',
    ]);
  });

  it.each<[Partial<LineFigures>, Partial<LineFigures>, boolean]>([
    [{ roundTripMs: 20 }, { roundTripMs: 39 }, false],
    [{ roundTripMs: 20 }, { roundTripMs: 40 }, true],
    [{ roundTripMs: 300 }, { roundTripMs: 350 }, false],
    [{ roundTripMs: 499 }, { roundTripMs: 501 }, true],
    [{ retransmittedPercent: 0 }, { retransmittedPercent: 1 }, false],
    [{ reconnections: 0 }, { reconnections: 1 }, true],
    [{}, NOT_MEASURED, true],
  ])('that goes from %o to %o is stored: %s', (was, is, expected) => {
    expect(isWorthStoring(linesWith([{ ...GOOD, ...was }]), linesWith([{ ...GOOD, ...is }]))).toBe(expected);
  });

  it('is not stored before it was measured', () => {
    expect(isWorthStoring(null, linesWith([NOT_MEASURED]))).toBe(false);
  });
});

describe('the fault for a bad line', () => {
  const cluster = (figures: readonly LineFigures[], rest: Partial<MeasuredCluster> = {}): MeasuredCluster => ({
    customerId: 'bakery',
    isBehindOneRouter: false,
    nodes: linesWith(figures).nodes,
    stored: null,
    ...rest,
  });
  const fleet = (bad: number, good: number, stored: ClusterLines | null = null): MeasuredCluster[] =>
    Array.from({ length: bad + good }, (_, at) => cluster([at < bad ? SLOW : GOOD], { customerId: `${at}`, stored }));

  it('is with the site if all nodes have it or share a router, until the last has recovered', () => {
    expect(extentOf(cluster([SLOW, GOOD]), false)).toBe('node');
    expect(extentOf(cluster([SLOW, SLOW]), false)).toBe('site');
    expect(extentOf(cluster([SLOW, GOOD], { isBehindOneRouter: true }), false)).toBe('site');
    expect(extentOf(cluster([SLOW, GOOD], { stored: linesWith([], 'site') }), false)).toBe('site');
  });

  it('is with the arbiter if most of its customers have it, until one is left', () => {
    expect([fleet(2, 0), fleet(3, 3), fleet(3, 2)].map(isArbiterAtFault)).toEqual([false, false, true]);
    expect(isArbiterAtFault([cluster([SLOW]), cluster([SLOW]), cluster([SLOW])])).toBe(false);
    const stored = linesWith([], 'arbiter');
    expect([fleet(2, 8, stored), fleet(1, 9, stored)].map(isArbiterAtFault)).toEqual([true, false]);
    expect([cluster([SLOW]), cluster([GOOD])].map((one) => extentOf(one, true))).toEqual(['arbiter', 'node']);
  });
});
