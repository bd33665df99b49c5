import type { Finding } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';
import { unauthorisedClientsIn } from '../../diagnosis/rules/strangers.ts';
import { bad, symptomOf, type Symptom } from './symptom.ts';

export interface JudgedInstance {
  readonly arbiterName: string;
  /** The port of a customer's own qnetd, which tells it from the others on its arbiter. Missing or null for the shared one. */
  readonly ownPort?: number | null;
  readonly condition: 'ok' | 'degraded' | 'unreachable';
  readonly since: Instant;
  readonly findings: readonly Finding[];
  /** The number of clients that qnetd listed; null without a reliable list. */
  readonly clients: number | null;
  readonly judgedAt: Instant;
}

export const instanceSymptoms = (instance: JudgedInstance): readonly Symptom[] => {
  const { arbiterName, ownPort, condition, since, findings, clients, judgedAt } = instance;
  const name = ownPort ? `${arbiterName} (qnetd on port ${ownPort})` : arbiterName;
  const unreachable = condition === 'unreachable';
  const unauthorised = unauthorisedClientsIn(findings);
  const wrong = findings.filter((finding) => finding.severity !== 'info' && !unauthorised.includes(finding));
  const details = { instance: { condition, clients } };
  return [
    {
      rule: 'arbiter_unreachable',
      verdict: bad(unreachable),
      since,
      findings,
      details,
      summary: `Umpire cannot reach arbiter ${name}.`,
    },
    {
      rule: 'arbiter_degraded',
      since: judgedAt,
      findings: wrong,
      details,
      verdict: unreachable ? 'unclear' : bad(condition === 'degraded' && wrong.length > 0),
      summary: `Arbiter ${name} has a problem.`,
    },
    symptomOf(
      'imposter',
      unauthorised,
      { isBlind: clients === null, since: judgedAt, details },
      `An unauthorised client is connected to arbiter ${name}.`,
    ),
  ];
};
