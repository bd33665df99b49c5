import { describe, expect, it } from 'vitest';
import { FAULTS } from './catalogue.ts';
import { cellsOf, idOf, partOf, subjectOf, withoutRepeats, type FaultKind, type KindPlan } from './cell.ts';

const plan = (changes: Partial<KindPlan> = {}): KindPlan => ({
  kind: 'onboard',
  shape: 'duo',
  rows: [
    { step: 'write', part: 'node-1' },
    { step: 'confirm', part: 'cluster' },
  ],
  ...changes,
});
const fault = (changes: Partial<FaultKind> = {}): FaultKind => ({
  name: 'kill-9',
  moments: { do: ['intended', 'effected', 'recorded'], undo: [] },
  ...changes,
});

describe('The cells', () => {
  it('are each fault at each step that the service plans, and after the last one', () => {
    expect(cellsOf([plan()], [fault()]).map(idOf)).toEqual([
      'onboard/duo/do/write@node-1/intended/kill-9',
      'onboard/duo/do/write@node-1/effected/kill-9',
      'onboard/duo/do/confirm@cluster/intended/kill-9',
      'onboard/duo/do/confirm@cluster/effected/kill-9',
      'onboard/duo/do/confirm@cluster/recorded/kill-9',
    ]);
  });

  it('grow automatically when a step, kind or fault is added', () => {
    const rows = [...plan().rows, { step: 'new', part: 'node-2' }];
    const count = (plans: KindPlan[], faults: FaultKind[]) => cellsOf(plans, faults).length;
    expect(count([plan({ rows })], [fault()])).toBe(7);
    expect(count([plan(), plan({ kind: 'offboard' })], [fault()])).toBe(10);
    expect(count([plan()], [fault(), fault({ name: 'run-twice' })])).toBe(10);
  });

  it('cover both directions if a fault also strikes an undo', () => {
    const cells = cellsOf([plan()], [fault({ moments: { do: ['effected'], undo: ['effected'] } })]);
    expect(cells.map(({ way }) => way)).toEqual(['do', 'do', 'undo', 'undo']);
  });

  it('try a step that runs on both nodes on each of them by turns', () => {
    const rows = ['node-1', 'node-2'].map((part) => ({ step: 'write', part }));
    expect(cellsOf([plan({ rows })], [fault()]).map(({ part }) => part)).toEqual(['node-1', 'node-2', 'node-1']);
  });

  it('can share a step out among the kinds that have it, with one fault of the queue for each shape', () => {
    const moments = { do: ['effected'], undo: [] } as const;
    const faults = [fault({ moments, oncePer: 'step' }), fault({ name: 'flushed', moments, oncePer: 'shape' })];
    const cells = cellsOf([plan(), plan({ kind: 'offboard' })], faults);
    expect(withoutRepeats(cells, faults).map(({ kind, step, fault }) => `${kind} ${step} ${fault}`)).toEqual([
      'onboard write kill-9',
      'offboard confirm kill-9',
      'offboard write flushed',
    ]);
  });

  it('have unique names', () => {
    const cells = cellsOf([plan(), plan({ kind: 'offboard' })], FAULTS);
    expect(new Set(cells.map(idOf)).size).toBe(cells.length);
  });
});

describe('The role of a subject', () => {
  const nodes = ['10.77.3.1', '10.77.3.2'];

  it.each([
    ['10.77.3.1', 'node-1'],
    ['10.77.3.2', 'node-2'],
    ['lane3', 'cluster'],
    ['arbiter', 'arbiter'],
  ])('%s is %s, and back', (subject, part) => {
    expect(partOf(subject, 'lane3', nodes)).toBe(part);
    expect(subjectOf(part, 'lane3', nodes)).toBe(subject);
  });

  it('is the arbiter if there is no cluster', () => {
    expect(partOf('arbiter', 'arbiter', [])).toBe('arbiter');
  });
});
