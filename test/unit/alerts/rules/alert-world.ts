import type { AlertChange, OnRecord } from '../../../../src/alerts/rules/judge.ts';
import { judgeAlert } from '../../../../src/alerts/rules/judge.ts';
import type { MaintenanceWindow } from '../../../../src/inventory/maintenance/rules/window.ts';
import { alertRule } from '../../../../src/alerts/rules/rule.ts';
import type { RuleInForce } from '../../../../src/alerts/rules/settings.ts';
import type { Symptom, SymptomVerdict } from '../../../../src/alerts/rules/symptom.ts';
import { instant, plus, SECOND_MS, type Instant } from '../../../../src/kernel/time.ts';
import { anyError } from '../../any-finding.ts';

export const BEGIN = instant(Date.parse('2026-11-22T10:00:00.000Z'));
export const at = (seconds: number): Instant => plus(BEGIN, seconds * SECOND_MS);

export const ruleWith = (settings: Partial<RuleInForce> = {}): RuleInForce => ({
  ...alertRule('vote_at_risk'),
  afterSeconds: 60,
  resolveAfterSeconds: 30,
  source: 'everybody',
  ...settings,
});

export const symptomAt = (
  verdict: SymptomVerdict,
  since: Instant,
  codes: readonly string[] = ['node_offline'],
): Symptom => ({
  rule: 'vote_at_risk',
  verdict,
  since,
  summary: 'Cluster duo is at risk.',
  findings: codes.map((code) => anyError(code, '10.77.1.2', 'A message.')),
  details: {},
});

/** What the engine recorded at one moment. */
export interface Written {
  readonly second: number;
  readonly change: AlertChange;
}

/** The record after a change. An illegal change is a bug in the engine. */
export const after = (record: OnRecord | null, change: AlertChange | null, now: Instant): OnRecord | null => {
  const expectKind = (kind: OnRecord['kind'] | undefined): void => {
    if (record?.kind !== kind) throw new Error(`${change?.kind} on ${record?.kind ?? 'nothing'}`);
  };
  switch (change?.kind) {
    case undefined:
      return record;
    case 'wait':
      expectKind(undefined);
      return { kind: 'pending', since: change.since };
    case 'forget':
      expectKind('pending');
      return null;
    case 'open': {
      if (record?.kind === 'open') throw new Error('two are open under one key');
      const { since, essence } = change;
      const times = { since, lastingSince: since, clearedAt: null };
      return { kind: 'open', ...times, recurrences: 0, essence, told: essence, toldAt: now };
    }
    case 'update': {
      if (record?.kind !== 'open') throw new Error(`update on ${record?.kind ?? 'nothing'}`);
      const { clearedAt, lastingSince, recurrences, essence, notify } = change;
      const told = notify ? { told: essence, toldAt: now } : {};
      return { ...record, clearedAt, lastingSince, recurrences, essence, ...told };
    }
    case 'resolve':
      expectKind('open');
      return change.waitsSince ? { kind: 'pending', since: change.waitsSince } : null;
  }
};

/** The state of the world from a given second until the next phase. */
export interface Phase {
  readonly from: number;
  readonly verdict: SymptomVerdict;
  readonly codes?: readonly string[];
}

export interface World {
  readonly phases: readonly Phase[];
  readonly until: number;
  readonly rule?: RuleInForce;
  readonly windows?: readonly MaintenanceWindow[];
  /** Evaluates every second. The default is like the service: when the world changes, and when the engine asks for it. */
  readonly eachSecond?: boolean;
}

/** Simulates a world and returns what was recorded. */
export const live = ({ phases, until, rule = ruleWith(), windows = [], eachSecond = false }: World) => {
  const written: Written[] = [];
  let record: OnRecord | null = null;
  let next: Instant | null = null;
  for (let second = 0; second <= until; second += 1) {
    const now = at(second);
    const phase = phases.findLast(({ from }) => from <= second);
    if (!phase) continue;
    const isDue = phase.from === second || (next !== null && next <= now);
    if (!isDue && !eachSecond) continue;
    const symptom = symptomAt(phase.verdict, at(phase.from), phase.codes);
    const judged = judgeAlert(symptom, record, { rule, windows, now });
    record = after(record, judged.change, now);
    next = judged.next;
    if (judged.change) written.push({ second, change: judged.change });
    if (next !== null && next <= now) throw new Error(`at ${second} s the next evaluation is not later`);
  }
  return { written, record: record };
};

export const noticesIn = (written: readonly Written[]): readonly string[] =>
  written.flatMap(({ second, change }) =>
    change.kind === 'open' || change.kind === 'resolve' || (change.kind === 'update' && change.notify)
      ? [`${second} ${change.kind}`]
      : [],
  );
