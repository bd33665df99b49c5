import type { Plan } from '../../../client/umpire.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import type { Voter } from './voter.ts';

/** Shows what else the start of a qnetd changes on its arbiter, once for each arbiter. */
export class QnetdWarnings {
  private readonly told = new Set<string>();

  constructor(private readonly session: Session) {}

  /** @returns the findings of the plan. If the service cannot log in yet, they say so, and nothing is shown */
  async show({ arbiter, instance: { customerId } }: Voter): Promise<Pick<Plan, 'findings'>> {
    if (this.told.has(arbiter.id)) return { findings: [] };
    const options = customerId ? { customerId } : {};
    const plan = await this.session.umpire.jobs.plan({ kind: 'prepare-arbiter', arbiterId: arbiter.id, options });
    if (!plan.allowed) return plan;
    this.told.add(arbiter.id);
    const warnings = plan.findings.filter(({ severity }) => severity === 'warning');
    if (warnings.length > 0) this.session.terminal.say(findingsText(warnings));
    return plan;
  }
}
