import type { Command } from 'commander';
import type { Check, Conformance } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import { find } from '../find.ts';
import type { Session } from '../session.ts';
import { age, counted, fullName, indented } from '../terminal/text.ts';

const EXITS: Readonly<Record<Conformance['state'], ExitCode>> = {
  conformant: EXIT.yes,
  'not-conformant': EXIT.no,
  unknown: EXIT.unknown,
};

const COLUMNS = {
  check: ({ code }: Check) => code,
  host: ({ subject }: Check) => subject,
  result: ({ result, due }: Check) => (due ? 'due' : result),
  title: ({ title }: Check) => title,
};

const checkText = (check: Check): string => {
  const { code, title, result, subject } = check;
  const advice = check.action ? `Run: ${check.action.command}` : check.mend;
  const heading = `${check.due ? 'due' : result === 'failed' ? 'not met' : 'not known'}: ${subject}: ${title} [${code}]`;
  return advice ? `${heading}\n${indented(advice)}` : heading;
};

const show = async (session: Session, name: string, { now }: { now?: boolean }): Promise<ExitCode> => {
  const { conformance } = session.umpire;
  const hit = await find(session, name, 'cluster', 'arbiter');
  const routes =
    hit.type === 'cluster'
      ? { check: conformance.checkCluster, read: conformance.ofCluster }
      : { check: conformance.checkArbiter, read: conformance.ofArbiter };
  const result = await (now ? routes.check(hit.id) : routes.read(hit.id));
  const { checks, checkedAt, qnetd } = result;
  const open = checks.filter((check) => check.result !== 'met');
  const headline =
    checkedAt === null
      ? `${fullName(hit)} has not been checked yet.${now ? '' : ' Add --now.'}`
      : `${fullName(hit)} meets ${checks.length - open.length} of ${counted(checks.length, 'check')}, as of ${age(checkedAt)} ago.`;
  const due = open.filter((check) => check.due).length;
  const summary = [headline];
  if (due > 0)
    summary.push(`Due: ${counted(due, 'check')}. This version of Umpire has files to install, which is not a failure.`);
  if (qnetd?.checkedAt === null)
    summary.push(`Its qnetd ${qnetd.name} has not been checked yet. Check its arbiter with --now.`);
  const text = [summary.join('\n'), ...open.map(checkText)].join('\n\n');
  session.terminal.show({ json: result, rows: checks, columns: COLUMNS, text });
  return EXITS[result.state];
};

export const addConformance = (program: Command): void => {
  program
    .command('conformance <name>')
    .summary('whether a cluster or an arbiter is configured safely')
    .description(
      'Shows the checks that a cluster or an arbiter does not meet, each with its fix. Exits with 1 if one has failed, and with 3 if that is unknown. A check that is only due after an upgrade has not failed.',
    )
    .option('--now', 'check the hosts again first')
    .action(action(show));
};
