import type { Cluster, Onboarding } from '../../../client/umpire.ts';
import { EXIT, yesIf, type ExitCode } from '../exit.ts';
import { pathOf, quoted } from '../find.ts';
import { followJob, outcomeOf } from '../jobs/run-job.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { oneLine } from '../terminal/text.ts';

const restrictCommand = (name: string): string => `umpire restrict ${quoted(name)}`;

/** For `--restricted` and clusters that already have their vote. An earlier run may have failed to restrict them. */
export const reportUnrestricted = ({ terminal }: Session, clusters: readonly Cluster[]): ExitCode => {
  const names = clusters.filter(({ state, restricted }) => state === 'onboarded' && !restricted).map(pathOf);
  for (const name of names) terminal.say(oneLine(`${name} is not restricted. Run: ${restrictCommand(name)}`));
  return yesIf(names.length === 0);
};

/** After its vote, follows the job that restricts the cluster. The service has usually started it already. */
export const awaitRestriction = async (session: Session, onboarding: Onboarding): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { stage, jobId, findings, clusterName, customerName } = await umpire.onboardings.continue(onboarding, {});
  const name = pathOf({ name: clusterName ?? '', customerName });
  const job = jobId === null ? null : await followJob(session, await umpire.jobs.get(jobId), true);
  if (stage === 'done' || job?.state === 'done') {
    terminal.tell(`${oneLine(name)} is restricted.`);
    return EXIT.yes;
  }
  const why = job ? outcomeOf(job) : findingsText(findings);
  terminal.say(`${oneLine(name)} is not restricted.\n${why}\nTo try again: ${restrictCommand(name)}`);
  return EXIT.no;
};
