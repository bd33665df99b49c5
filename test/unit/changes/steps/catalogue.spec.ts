import { describe, expect, it } from 'vitest';
import { STEPS } from '../../../../src/changes/catalogue.ts';
import { FORMER_STEPS, jobStep, wordsFor } from '../../../../src/changes/engine/step.ts';
import { deleteOldDatabases } from '../../../../src/changes/steps/certificates/delete-old-databases.ts';
import { confirmVote } from '../../../../src/changes/steps/device/confirm-vote.ts';
import { enableQdevice } from '../../../../src/changes/steps/start-at-boot.ts';
import { pathsIn, read } from '../../../architecture/house.ts';

describe('the catalogue', () => {
  it('has every step that is declared, and none with the name of a former one', () => {
    const declared = pathsIn('src', '.ts').flatMap(
      (path) => read(path).match(/(?<=(host|job|record)Step(<\w+>)?\(\{\s+name: ')[a-z-]+/g) ?? [],
    );
    expect(STEPS.map(({ name }) => name).toSorted()).toEqual(declared.toSorted());
    expect(declared.filter((name) => FORMER_STEPS.has(name))).toEqual([]);
  });

  it('says how each step is undone, because a plan shows a step without those words as having nothing to undo', () => {
    const wordless = STEPS.filter(({ undo, undoTitle }) => undo !== null && undoTitle === undefined);
    // This one changes nothing. Its undo only checks that the other steps were undone.
    expect(wordless.map(({ name }) => name)).toEqual(['prove-acceptance']);
  });
});

describe('a declared step', () => {
  it('is planned in the form that the digests of approvals cover', () => {
    expect([
      confirmVote('duo', { clusterId: 'c' }),
      enableQdevice('one', 'h'),
      deleteOldDatabases('one', 'h', { live: '/db' }),
    ]).toStrictEqual([
      { name: 'confirm-vote', subject: 'duo', hostId: null, input: { clusterId: 'c' } },
      { name: 'enable-qdevice', subject: 'one', hostId: 'h', input: {} },
      { name: 'delete-old-databases', subject: 'one', hostId: 'h', input: { live: '/db' }, lasting: true },
    ]);
  });

  it('cannot take the name of another', () => {
    expect(() =>
      jobStep({ name: 'reload', title: 'Do something else', do: () => Promise.resolve(), undo: null }),
    ).toThrow('two steps are named "reload"');
    expect(wordsFor('reload')).toEqual({ title: 'Reload corosync.conf', undo: 'Reload the previous text' });
  });
});
