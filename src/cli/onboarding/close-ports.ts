import { EXIT, type ExitCode } from '../exit.ts';
import { failureText } from '../failure.ts';
import { planSummary } from '../jobs/plan-text.ts';
import type { Session } from '../session.ts';
import { firewallCommand, firewallJob, type Voter } from './voter.ts';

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
