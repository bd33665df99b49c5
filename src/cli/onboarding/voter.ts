import type { Arbiter, Cluster, Instance, NewJob, Plan } from '../../../client/umpire.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import { failureText } from '../failure.ts';
import { pathOf, quoted } from '../find.ts';
import { planSummary } from '../jobs/plans.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';

/** A qnetd instance, with the clusters that are to get their vote from it. */
export interface Voter {
  readonly arbiter: Arbiter;
  readonly instance: Instance;
  readonly clusters: Cluster[];
}

const firewallJob = ({ arbiter, instance: { customerId } }: Voter): NewJob => ({
  kind: 'firewall',
  arbiterId: arbiter.id,
  options: customerId === null ? {} : { customerId },
});

const firewallCommand = ({ arbiter, instance: { customerName } }: Voter): string =>
  `umpire firewall ${quoted(pathOf(arbiter))}${customerName ? ` --customer ${quoted(customerName)}` : ''}`;

/** The instances whose ports are to be closed, as `--firewall` asks. A shared one is left alone, because that affects other customers. */
export const withoutFirewall = ({ terminal }: Session, voters: readonly Voter[]): Voter[] => {
  const open = voters.filter(({ instance }) => !instance.firewalled);
  if (voters.some(({ arbiter }) => arbiter.instances.length === 0))
    terminal.say('Only the provider can give a port a firewall, so --firewall has no effect.');
  for (const voter of open.filter(({ instance }) => instance.customerId === null))
    terminal.say(`Port ${voter.instance.port} is shared, so it stays open. To close it: ${firewallCommand(voter)}`);
  return open.filter(({ instance }) => instance.customerId !== null);
};

/** Only now is it known from which addresses the nodes connect, so the warnings of this plan come last. */
export const closePort = async ({ umpire, terminal }: Session, voter: Voter): Promise<ExitCode> => {
  const request = firewallJob(voter);
  const port = `Port ${voter.instance.port} of ${voter.arbiter.name}`;
  try {
    const plan = await umpire.jobs.plan(request);
    terminal.say(planSummary(`Firewall for port ${voter.instance.port}`, plan));
    await umpire.jobs.run({ ...request, confirmed: plan.outline });
    terminal.say(`${port} now admits only the nodes.`);
    return EXIT.yes;
  } catch (thrown) {
    terminal.say(`${port} stays open.\n${failureText(thrown)}\nTo try again: ${firewallCommand(voter)}`);
    return EXIT.no;
  }
};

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
