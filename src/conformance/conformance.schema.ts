import { z } from 'zod';
import { CHECK_RESULTS } from './rules/check.ts';
import { outcomeOf } from './rules/due.ts';
import { CONFORMANCE_STATES, conformanceState, type StoredCheck } from './rules/judge.ts';
import { iso } from '../kernel/time.ts';
import { actionSchema, resource, time, uuid } from '../platform/http/schemas.ts';
import type { ConformanceRow } from './conformance.store.ts';
import type { CheckedQnetd } from './serving-qnetd.ts';

const checkSchema = resource('Check', {
  code: z.string().describe('Stable. Describes what is true if the check is met.'),
  title: z.string(),
  result: z.enum(CHECK_RESULTS).describe('unknown: it could not be checked.'),
  due: z
    .boolean()
    .describe(
      'It has failed only because a newer Umpire has files to install. That opens no alert, and does not count against `state`.',
    ),
  subject: z.string().describe('The host, or the qnetd as host:port.'),
  evidence: z.record(z.string(), z.unknown()).describe('The values that were found. Never contains secrets.'),
  mend: z
    .string()
    .nullable()
    .describe(
      'How to fix a failed check. If it begins with #, paste all of it into a root shell on the host. null for customers if only the MSP can fix it.',
    ),
  action: actionSchema.nullable().describe('The fix, if it is one command of Umpire.'),
  since: time.describe('Since when the check has had this result.'),
});

export const conformanceSchema = resource('Conformance', {
  subject: z.object({ kind: z.enum(['cluster', 'arbiter']), id: uuid, name: z.string() }),
  checkedAt: time.nullable().describe('null before the first check.'),
  state: z
    .enum(CONFORMANCE_STATES)
    .describe('The overall result of these checks. Those that are only due count as met.'),
  qnetd: z
    .object({
      name: z.string().describe('`host:port`, as in the subject of its checks.'),
      shared: z.boolean().describe('It also serves other customers, so only checks of its process are shown.'),
      checkedAt: time.nullable().describe('When its arbiter was last checked; null before the first check.'),
    })
    .nullable()
    .describe('The qnetd that serves an onboarded cluster. Its checks follow those of the nodes.'),
  checks: z.array(checkSchema),
});

export interface ShownConformance {
  readonly subject: { readonly kind: 'cluster' | 'arbiter'; readonly id: string; readonly name: string };
  readonly row: ConformanceRow | null;
  readonly qnetd: CheckedQnetd | null;
}

type WithResult = Pick<StoredCheck, 'result' | 'isDue'>;
/** Anything that was never checked is unknown (invariant 21). */
const NOT_CHECKED: WithResult = { result: 'unknown' };

export const presentConformance = ({ subject, row, qnetd }: ShownConformance) => {
  const results = [row?.checks ?? [], ...(qnetd ? [qnetd.checks] : [])];
  return {
    subject,
    checkedAt: row && iso(row.checkedAt),
    state: conformanceState(results.flatMap<WithResult>((checks) => (checks.length === 0 ? [NOT_CHECKED] : checks))),
    qnetd: qnetd && { name: qnetd.name, shared: qnetd.isShared, checkedAt: qnetd.checkedAt && iso(qnetd.checkedAt) },
    checks: results.flat().map((check) => ({ ...check, due: outcomeOf(check) === 'due', since: iso(check.since) })),
  };
};
