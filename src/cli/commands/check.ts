import { Option, type Command } from 'commander';
import { printLocalChecks } from '../check/checkmk.ts';
import { checkCluster, checkFleet, runCheck, type Selection } from '../check/plugin.ts';
import { milliseconds } from '../command.ts';
import { wrongUsage } from '../exit.ts';
import type { Flags } from '../session.ts';

interface Options extends Selection {
  readonly timeout: number;
  readonly checkmk?: boolean;
}

const DEFAULT_TIMEOUT_MS = 25_000;

/** The guidelines for plugins give a timeout in plain seconds. */
const timeoutMs = (text: string): number => milliseconds(/^[\d.]+$/.test(text) ? `${text}s` : text);

export const addCheck = (program: Command): void => {
  program
    .command('check [cluster]')
    .summary('a plugin for Icinga, Checkmk and Nagios')
    .description(
      'Checks the vote of one cluster, or all clusters. Exits with 0 for ok, 1 for at risk, 2 for lost, and 3 for unknown or any error. A fault that a maintenance window has announced is ok, a lost quorum only with --whole-cluster. Without the name of a cluster, it also exits with 1 during any other incident, such as an expired certificate or a full disk, unless it is muted, within its grace period, or about guests.',
    )
    .option('--arbiter <name>', 'all clusters on this arbiter')
    .option('--customer <name>', 'all clusters of this customer')
    .option('--votes-only', "ignore other incidents; without a selection, Umpire's own full disk still counts")
    .option('--checkmk', 'print local checks for Checkmk: a service for each cluster, and one for everything else')
    .addOption(
      new Option('-t, --timeout <duration>', 'when to give up: seconds, or a number with its unit')
        .argParser(timeoutMs)
        .default(DEFAULT_TIMEOUT_MS, String(DEFAULT_TIMEOUT_MS / 1000)),
    )
    .action(function (name: string | undefined, { timeout, checkmk, ...selection }: Options) {
      const flags = this.optsWithGlobals<Flags>();
      if (checkmk && (name !== undefined || flags.json))
        throw wrongUsage(
          '--checkmk lists clusters in its own format. Leave out the name and --json, or select with --customer.',
        );
      if (checkmk) return printLocalChecks(flags, timeout, selection);
      return runCheck(flags, timeout, (login) =>
        name === undefined ? checkFleet(login, selection, flags.json === true) : checkCluster(login, name),
      );
    });
};
