import type { RolloverPhase } from './rules/campaign.ts';
import type { ClientMode } from './rules/rollover.ts';
import type { Finding } from '../kernel/finding.ts';
import { count, id, instant, json, word } from '../platform/database/columns.ts';
import { table, type Row } from '../platform/database/table.ts';

/** The CAs and the current phase of a `ca-rollover` campaign. */
export const Rollover = table('rollovers', {
  /** The campaign's. */
  id: id().primary(),
  instanceId: id().indexed(),
  arbiterId: id(),
  fromCaId: id(),
  toCaId: id(),
  phase: word<RolloverPhase>(),
  phaseSince: instant(),
  /** When the phase reached its last target; null before that. */
  overSince: instant().nullable(),
  restMs: count(),
  clients: word<ClientMode>(),
  /** What the next phase currently waits for. */
  waitsFor: json<readonly Finding[]>(),
});
export type Rollover = Row<typeof Rollover>;
