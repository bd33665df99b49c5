import { describe, expect, it } from 'vitest';
import type { MemberFacts } from '../../../../src/campaigns/rules/campaign.ts';
import { ROLLOVER_PHASES, type RolloverPhase } from '../../../../src/campaigns/rules/campaign.ts';
import {
  AGAIN_AFTER_MS,
  nextPhaseMove,
  type PhaseMove,
  type PhaseSituation,
} from '../../../../src/campaigns/rules/rollover.ts';
import { HOUR_MS, instant, plus } from '../../../../src/kernel/time.ts';
import { anyError } from '../../any-finding.ts';
import { member } from './members.ts';

const NOW = instant(1_000_000_000);
const ARBITER = { clusterId: null, arbiterId: 'a1', customerId: null };
const target = (clusterId: string) => ({ clusterId, arbiterId: 'a1', customerId: 'u1' });

const at = (changes: Partial<PhaseSituation> = {}): PhaseMove =>
  nextPhaseMove({
    phase: 'trust',
    members: [],
    unreached: [],
    olderJobs: [],
    clients: 'waves',
    overSince: null,
    restMs: 0,
    now: NOW,
    ...changes,
  });
const waitsFor = (move: PhaseMove): string[] =>
  move.kind === 'wait' ? move.waitsFor.map(({ code, subject }) => `${code} ${subject}`) : expect.fail(move.kind);

describe('a rollover, when every member of a phase has had its turn', () => {
  it('goes through its phases in the only order in which every client can connect (invariant 18)', () => {
    expect(ROLLOVER_PHASES).toEqual(['trust', 'clients', 'server', 'distrust']);
    const next = (phase: RolloverPhase) => at({ phase, overSince: NOW });
    expect(next('trust')).toEqual({ kind: 'next', phase: 'clients' });
    expect(next('clients')).toEqual({ kind: 'next', phase: 'server' });
    expect(next('server')).toEqual({ kind: 'next', phase: 'distrust' });
    expect(next('distrust')).toEqual({ kind: 'complete' });
  });

  it('first records that a phase is over, then waits before the next', () => {
    expect(at()).toEqual({ kind: 'over' });
    expect(waitsFor(at({ overSince: NOW, restMs: HOUR_MS }))).toEqual(['rollover_rests trust']);
    expect(waitsFor(at({ overSince: plus(NOW, 1 - HOUR_MS), restMs: HOUR_MS }))).toEqual(['rollover_rests trust']);
    expect(at({ overSince: plus(NOW, -HOUR_MS), restMs: HOUR_MS })).toEqual({ kind: 'next', phase: 'clients' });
  });

  it('adds targets that appeared during the phase or the wait after it', () => {
    const members = [member('c1', { state: 'done' })];
    const unreached = [target('c2')];
    expect(at({ members, unreached })).toEqual({ kind: 'add', targets: unreached });
    expect(at({ members, unreached, overSince: plus(NOW, -HOUR_MS) })).toEqual({ kind: 'add', targets: unreached });
    expect(at({ unreached: [ARBITER] })).toEqual({ kind: 'add', targets: [ARBITER] });
  });

  it('retries targets that the gates refused, and reports them while it waits', () => {
    const finding = anyError('node_offline', '10.1.1.2', 'away');
    const refused = (ago: number): MemberFacts => member('c1', { state: 'refused', endedAt: plus(NOW, -ago), finding });
    const unreached = [target('c1')];
    expect(waitsFor(at({ members: [refused(AGAIN_AFTER_MS - 1)], unreached }))).toEqual(['node_offline 10.1.1.2']);
    expect(at({ members: [refused(AGAIN_AFTER_MS)], unreached })).toEqual({
      kind: 'again',
      members: [refused(AGAIN_AFTER_MS)],
    });
  });

  it('retries targets whose job finished without achieving the goal of the phase', () => {
    const members = [member('c1', { state: 'done' })];
    expect(at({ phase: 'clients', members, unreached: [target('c1')] })).toEqual({ kind: 'again', members });
  });

  it('waits for jobs older than the phase, which may still install outdated certificates', () => {
    expect(waitsFor(at({ olderJobs: ['j1'] }))).toEqual(['older_job_under_way j1']);
    expect(waitsFor(at({ olderJobs: ['j1'], overSince: plus(NOW, -HOUR_MS) }))).toEqual(['older_job_under_way j1']);
  });

  it('leaves the nodes to automatic renewal if requested, but changes the arbiter itself', () => {
    const unreached = [target('c1')];
    expect(waitsFor(at({ phase: 'clients', clients: 'renewal', unreached }))).toEqual(['awaits_renewal c1']);
    expect(at({ phase: 'trust', clients: 'renewal', unreached })).toEqual({ kind: 'add', targets: unreached });
  });

  it('never advances while any target is unreached', () => {
    const states = ['done', 'refused', 'dropped', 'failed'] as const;
    for (const phase of ROLLOVER_PHASES)
      for (const clients of ['waves', 'renewal'] as const)
        for (const state of [...states, null])
          for (const overSince of [null, NOW, plus(NOW, -HOUR_MS)]) {
            const members = state === null ? [] : [member('c1', { state, endedAt: NOW })];
            const { kind } = at({ phase, clients, members, overSince, unreached: [target('c1')] });
            expect(['add', 'again', 'wait'], `${phase} ${clients} ${state}`).toContain(kind);
          }
  });
});
