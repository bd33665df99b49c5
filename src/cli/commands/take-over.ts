import { existsSync, rmSync } from 'node:fs';
import { Option, type Command } from 'commander';
import { COPY_DIRECTORY, REPLACED_MARK, TOOK_OVER_MARK, USED_COPY } from '../../kernel/standby-copy.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { changeableSettings, SYSTEMD_SERVICE } from '../installed/service.ts';
import { restoreBehind } from '../requests.ts';
import type { Session } from '../session.ts';
import { restoreRecords, startService, type RecordFlags } from '../take-over/records.ts';
import { takeOverVotes } from '../take-over/votes.ts';
import { releaseFreeze } from './freeze.ts';

interface TakeOverFlags extends RecordFlags {
  readonly oldHostIsOff?: boolean;
}

const DONE = `This server has taken over. "umpire status" shows what needs attention.
It has no standby yet. The first server or a fresh one can become that: umpire add standby root@HOST
If somebody else may get the disk of the first server, see /manual/how-to/second-server#afterwards`;

const WITHOUT_KEY = 'Restored, without the settings. Do not repeat the take-over. Next: sudo umpire lost-key reset';

const requireStandby = ({ terminal }: Session, { oldHostIsOff }: TakeOverFlags): void => {
  if (terminal.format !== 'text') throw wrongUsage('This command has no --json, --csv or --quiet.');
  if (changeableSettings() === null) throw wrongUsage('Run this with sudo, on the standby.');
  if (existsSync(REPLACED_MARK) || !(existsSync(COPY_DIRECTORY) || existsSync(TOOK_OVER_MARK)))
    throw new Stop(
      EXIT.no,
      'no_standby',
      'This server is not a standby. Run this on the one that "umpire add standby" has set up.',
    );
  if (!oldHostIsOff)
    throw wrongUsage(
      'Two servers that both vote can split a cluster. Switch the first one off, and do not merely disconnect it. Then add --old-host-is-off.',
    );
};

const takeOver = async (session: Session, flags: TakeOverFlags): Promise<void> => {
  const { terminal } = session;
  requireStandby(session, flags);
  const unlock = SYSTEMD_SERVICE.lock();
  const isFirstRun = existsSync(COPY_DIRECTORY);
  if (isFirstRun) {
    await takeOverVotes(terminal);
    await restoreRecords(terminal, flags);
  }
  rmSync(USED_COPY, { recursive: true, force: true });
  if (isFirstRun && flags.withoutKey) return terminal.print(WITHOUT_KEY);
  terminal.say('Starting Umpire…');
  const umpire = await startService();
  unlock();
  const freeze = await umpire.freeze.get();
  const restore = await restoreBehind(umpire, freeze);
  // More tunnels may be back than at the earlier run.
  if (!isFirstRun && restore?.comparedAt) await umpire.restore.compare();
  if (restore) await releaseFreeze(session, umpire, freeze);
  terminal.print(DONE);
};

export const addTakeOver = (program: Command): void => {
  program
    .command('take-over')
    .summary('on the standby: replace the first server when it is lost')
    .description(
      'Starts every qnetd on this standby, and then restores the newest backup of the first server, and compares it with the hosts. Needs root. It refuses while the first server answers. You can interrupt it and run it again.',
    )
    .option('--old-host-is-off', 'the first server is switched off; required')
    .option('--key-file <file>', 'its /etc/umpire-kek; by default it is asked for, after the votes are back')
    .addOption(new Option('--without-key', 'restore the records although the key file is lost').conflicts('keyFile'))
    .option('--backup <file>', 'another backup than the newest')
    .action(action(takeOver));
};
