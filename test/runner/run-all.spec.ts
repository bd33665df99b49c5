import { describe, expect, it, vi } from 'vitest';
import type { Outcome } from './outcome.ts';
import type { Need, Part } from './parts.ts';
import type { Obstacles } from './prepare.ts';
import { runAll } from './run-all.ts';

const part = (name: string, ...needs: Need[]): Part => ({ name, needs, argv: [], limitMinutes: 1 });

interface World {
  readonly failing?: readonly string[];
  readonly obstacles?: readonly (readonly [Need, string])[];
  readonly ci?: boolean;
  readonly stopAfter?: string;
}

/** Runs parts that fail when the world says so; returns what was run beside the outcomes. */
const runIn = async ({ failing = [], obstacles = [], ci = false, stopAfter }: World, ...parts: Part[]) => {
  const stop = new AbortController();
  const ran: string[] = [];
  const reported: Outcome[] = [];
  const outcomes = await runAll(parts, {
    obstacles: Promise.resolve(new Map(obstacles)),
    nothingMayBeSkipped: ci,
    stop: stop.signal,
    run: ({ name }) => {
      ran.push(name);
      if (name === stopAfter) stop.abort();
      return Promise.resolve({ part: name, result: failing.includes(name) ? 'failed' : 'passed', seconds: 1 });
    },
    onOutcome: (outcome) => reported.push(outcome),
  });
  expect(new Set(reported)).toEqual(new Set(outcomes));
  return { ran, results: Object.fromEntries(outcomes.map(({ part: name, result }) => [name, result])), outcomes };
};

const aside = (name: string): Part => ({ ...part(name), aside: true });

const NO_ROOT = 'The lab needs root.';

describe('All parts', () => {
  it('run even if earlier ones fail', async () => {
    const { ran, results } = await runIn({ failing: ['lint'] }, part('lint'), part('unit'), part('lab', 'lab'));
    expect(ran).toEqual(['lint', 'unit', 'lab']);
    expect(results).toEqual({ lint: 'failed', unit: 'passed', lab: 'passed' });
  });

  it('are reported in their own order, whichever ended first', async () => {
    const { ran, outcomes } = await runIn({ failing: ['lint'] }, aside('types'), aside('lint'), part('unit'));
    expect(ran.toSorted()).toEqual(['lint', 'types', 'unit']);
    expect(outcomes.map(({ part: name, result }) => `${name} ${result}`)).toEqual([
      'types passed',
      'lint failed',
      'unit passed',
    ]);
  });

  it('are skipped with the reason if the machine cannot run them', async () => {
    const { ran, outcomes } = await runIn(
      { obstacles: [['lab', NO_ROOT]] },
      part('unit', 'servers'),
      part('lab', 'lab'),
    );
    expect(ran).toEqual(['unit']);
    expect(outcomes[1]).toEqual({ part: 'lab', result: 'skipped', seconds: 0, why: NO_ROOT });
  });

  it('fail instead if nothing may be skipped', async () => {
    const { outcomes } = await runIn({ obstacles: [['lab', NO_ROOT]], ci: true }, part('lab', 'lab'));
    expect(outcomes).toEqual([{ part: 'lab', result: 'failed', seconds: 0, why: NO_ROOT }]);
  });

  it('that need the service fail without it, and are not run on an old build', async () => {
    const { ran, results } = await runIn(
      { failing: ['build'] },
      part('build'),
      part('unit'),
      part('e2e', 'lab', 'build'),
    );
    expect(ran).toEqual(['build', 'unit']);
    expect(results).toEqual({ build: 'failed', unit: 'passed', e2e: 'failed' });
  });

  it('aside run beside the others, one after the other', async () => {
    const begun: string[] = [];
    const ends = new Map<string, () => void>();
    const ended = runAll([aside('types'), aside('lint'), part('unit')], {
      obstacles: Promise.resolve(new Map()),
      nothingMayBeSkipped: false,
      stop: new AbortController().signal,
      run: async ({ name }) => {
        begun.push(name);
        await new Promise<void>((resolve) => ends.set(name, resolve));
        return { part: name, result: 'passed', seconds: 1 };
      },
      onOutcome: () => undefined,
    });
    await vi.waitFor(() => expect(begun).toEqual(['types', 'unit']));
    ends.get('types')?.();
    await vi.waitFor(() => expect(begun).toEqual(['types', 'unit', 'lint']));
    for (const end of ends.values()) end();
    expect(await ended).toHaveLength(3);
  });

  it('without needs begin while packages are still being installed', async () => {
    const installed = Promise.withResolvers<Obstacles>();
    const begun: string[] = [];
    const ended = runAll([part('build'), part('unit', 'servers')], {
      obstacles: installed.promise,
      nothingMayBeSkipped: false,
      stop: new AbortController().signal,
      run: ({ name }) => {
        begun.push(name);
        return Promise.resolve({ part: name, result: 'passed', seconds: 1 });
      },
      onOutcome: () => undefined,
    });
    await vi.waitFor(() => expect(begun).toEqual(['build']));
    installed.resolve(new Map());
    await ended;
    expect(begun).toEqual(['build', 'unit']);
  });

  it('end with the one that is interrupted', async () => {
    const { ran } = await runIn({ stopAfter: 'unit' }, part('lint'), part('unit'), part('features'));
    expect(ran).toEqual(['lint', 'unit']);
  });
});
