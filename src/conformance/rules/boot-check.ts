import { answer, type Sections } from '../../corosync/facts/sections.ts';
import type { InstancePlace } from '../../corosync/qnetd/instance-place.ts';
import type { Action } from '../../kernel/action.ts';
import { unlessQnetdIsNeeded } from '../../kernel/guarded-commands.ts';
import { failed, met, unknown, type Check, type CheckVerdict } from './check.ts';
import { commands } from './fixes.ts';

const OF_UNITS = ['disabled', 'masked', 'missing', 'requirement-masked', 'condition-failed'] as const;
/** From `start-needs.sh`. */
const OF_FILES = ['database-denied', 'database-damaged', 'key-missing', 'log-denied'] as const;
const OBSTACLES = [...OF_UNITS, ...OF_FILES];
export type BootObstacle = (typeof OBSTACLES)[number];

const isObstacle = (word: string): word is BootObstacle => OBSTACLES.some((known) => known === word);

/** The output of `boot_obstacles` and of the daemon's needs; null if it is not understood. */
export const bootObstaclesOf = (sections: Sections): readonly BootObstacle[] | null => {
  const text = answer(sections, 'boot')?.trim() ?? '';
  // A restricted node runs the script without this section until the new one is signed.
  const needs = sections.has('needs') ? answer(sections, 'needs') : '';
  if (needs === null) return null;
  const ofUnits = text === 'ready' ? [] : text.split(' ', OF_UNITS.length);
  const words = [...ofUnits, ...needs.split('\n', OF_FILES.length).filter(Boolean)];
  return words.every(isObstacle) ? words : null;
};

interface Daemon {
  readonly unit: string;
  readonly packageName: string;
  /** The job that enables it. */
  readonly repair: Action;
  /** For the files that it reads at its start. */
  readonly cures: Readonly<Partial<Record<BootObstacle, string>>>;
}

const adviceOn = (obstacle: BootObstacle, { unit, packageName, repair, cures }: Daemon): string | undefined =>
  ({
    disabled: `${unit} is not enabled. Run "${repair.command}", which enables it without a restart.`,
    masked: `${unit} is masked. Run "${repair.command}", which unmasks and enables it without a restart.`,
    missing: `The unit file of ${unit} is missing. Install the package ${packageName} if it was removed, then run "${repair.command}".`,
    'requirement-masked': `${unit} requires corosync.service, which is masked. Run "systemctl unmask corosync.service" on the node.`,
    'condition-failed': `A condition of ${unit} is not met. "systemctl cat ${unit}" on the host lists its conditions.`,
    ...cures,
  })[obstacle];

/** Whether a daemon that runs now would also run after a reboot. */
const bootVerdict = (obstacles: readonly BootObstacle[] | null, daemon: Daemon): CheckVerdict => {
  const { unit } = daemon;
  if (obstacles === null) return unknown({ unit, why: 'the state of the unit could not be read' });
  if (obstacles.length === 0) return met({ unit });
  // The fix for a file may be a script, so it cannot be joined with other advice. The next check names the other obstacles.
  const fileFix = obstacles.map((obstacle) => daemon.cures[obstacle]).find(Boolean);
  const advice = fileFix ?? obstacles.map((obstacle) => adviceOn(obstacle, daemon)).join(' ');
  const isRepairable = obstacles.every((obstacle) => obstacle === 'disabled' || obstacle === 'masked');
  return failed(isRepairable ? { mend: advice, action: daemon.repair } : advice, { unit, obstacles });
};

interface Probed {
  readonly bootObstacles: readonly BootObstacle[] | null;
}

interface QnetdSeen {
  readonly arbiter: string;
  readonly facts: Probed;
  readonly place: InstancePlace;
  readonly repair: Action;
}

const databaseCures = ({ arbiter, place: { database, socket, unit }, repair }: QnetdSeen): Daemon['cures'] => ({
  'database-denied': commands(
    arbiter,
    'The user of qnetd may not read its database. This restarts nothing.',
    `chown -R "root:$(stat -c %g /proc/"$(systemctl show -p MainPID --value ${unit})")" ${database}/`,
    `chmod 0750 ${database}/ && chmod 0640 ${database}/*`,
  ),
  'database-damaged': commands(
    arbiter,
    `The database of qnetd is damaged. This stops qnetd. Then run "${repair.command}", which builds a new one.`,
    unlessQnetdIsNeeded(socket, `systemctl stop ${unit}`),
  ),
});

export const QNETD_STARTS_AT_BOOT: Check<QnetdSeen> = {
  code: 'qnetd_starts_at_boot',
  check: (seen) => {
    const { facts, place, repair } = seen;
    const daemon = { unit: place.unit, packageName: 'corosync-qnetd', repair, cures: databaseCures(seen) };
    return bootVerdict(facts.bootObstacles, daemon);
  },
};

const deviceCures = (repair: Action): Daemon['cures'] => ({
  'key-missing':
    'corosync would not start, because its key is missing or too short. Copy /etc/corosync/authkey, or the file that totem.keyfile names, from another node. Do not generate a new one.',
  'log-denied':
    'corosync would not start, because it cannot open the "logfile" that corosync.conf names. Create its directory, usually with "mkdir -p /var/log/corosync", or make it writable.',
  'database-damaged': `The device would not start, because its database is damaged. Run "${repair.command}", which builds a new one.`,
});

export const DEVICE_STARTS_AT_BOOT: Check<{ probe: Probed; repair: Action }> = {
  code: 'device_starts_at_boot',
  check: ({ probe, repair }) =>
    bootVerdict(probe.bootObstacles, {
      unit: 'corosync-qdevice.service',
      packageName: 'corosync-qdevice',
      repair,
      cures: deviceCures(repair),
    }),
};
