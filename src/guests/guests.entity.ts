import { compressedJson, id, instant, json, table, word, type Row } from '../platform/database/table.ts';
import type { GuestEvidence } from './rules/evidence/evidence.ts';
import type { ReadingProblem, State } from './rules/next-state.ts';

/** Written only when it changes. */
export const GuestEvidenceRow = table('guest_evidence', {
  clusterId: id().primary(),
  customerId: id(),
  evidence: compressedJson<GuestEvidence>(),
});

/** `State` explains the columns. */
export const GuestState = table('guest_states', {
  clusterId: id().primary(),
  customerId: id(),
  readAt: instant().nullable(),
  triedAt: instant(),
  dueAt: instant(),
  problem: word<ReadingProblem>().nullable(),
  figures: compressedJson<State['figures']>(),
  tally: json<NonNullable<State['tally']>>().nullable(),
  notNeeded: json<State['notNeeded']>(),
  confirmations: json<State['confirmations']>().default('[]'),
  lapses: json<State['lapses']>(),
  down: json<State['down']>(),
  followedSince: instant().nullable(),
  /** When its alerts must next be evaluated; null for never. */
  evaluateAt: instant().nullable().indexed(),
});
export type GuestState = Row<typeof GuestState>;
