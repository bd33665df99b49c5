import { CONFLICTING } from '../../corosync/conf/converge.ts';
import type { ConfView } from '../../corosync/conf/read.ts';
import { answer, type Sections } from '../../corosync/facts/sections.ts';
import {
  describeUnitObstacle,
  DEVICE_UNIT,
  startObstaclesIn,
  type StartObstacle,
} from '../../corosync/facts/start-needs.ts';
import type { InstancePlace } from '../../corosync/qnetd/instance-place.ts';
import type { Action } from '../../kernel/action.ts';
import { unlessQnetdIsNeeded } from '../../kernel/guarded-commands.ts';
import { failed, met, unknown, byRunning, commands, type Check, type CheckVerdict } from './check.ts';

const OF_UNITS = ['disabled', 'masked', 'missing', 'requirement-masked', 'condition-failed'] as const;
/** From `unit-needs.sh` and `start-needs.sh`. */
const OF_FILES = [
  'program-missing',
  'environment-missing',
  'options-changed',
  'database-denied',
  'database-damaged',
  'config-refused',
  'key-missing',
  'log-denied',
] as const;
const KINDS = [...OF_UNITS, ...OF_FILES];
type Kind = (typeof KINDS)[number];

export interface BootObstacle extends StartObstacle {
  readonly kind: Kind;
  /** If it is the obstacle of another unit, which the daemon needs. */
  readonly unit?: string;
}

const isKnown = (obstacle: StartObstacle): obstacle is BootObstacle => KINDS.some((kind) => kind === obstacle.kind);

/** A restricted node runs the script without some of these sections until the new one is signed. */
const NEEDS = [['corosyncNeeds', 'corosync.service'], ['unitNeeds'], ['needs']] as const;

/** The output of `boot_obstacles` and of the daemon's needs; null if it is not understood, or if it is incomplete and shows no obstacle. */
export const bootObstaclesOf = (sections: Sections): readonly BootObstacle[] | null => {
  const text = answer(sections, 'boot')?.trim() ?? '';
  const ofUnits = text === 'ready' ? [] : text.split(' ', OF_UNITS.length).map((kind) => ({ kind, detail: '' }));
  const ofNeeds = NEEDS.flatMap(([name, unit]) => startObstaclesIn(sections, name).map((one) => ({ ...one, unit })));
  const found: readonly StartObstacle[] = [...ofUnits, ...ofNeeds];
  const isComplete = NEEDS.every(([name]) => !sections.has(name) || answer(sections, name) !== null);
  return found.every(isKnown) && (isComplete || found.length > 0) ? found : null;
};

interface Daemon {
  readonly unit: string;
  readonly packageName: string;
  /** The job that enables it. */
  readonly repair: Action;
  /** For the files that it reads at its start. */
  readonly cures: Readonly<Partial<Record<Kind, string>>>;
}

const adviceOn = (kind: Kind, { unit, packageName, repair, cures }: Daemon): string | undefined =>
  ({
    disabled: `${unit} is not enabled. Run "${repair.command}", which enables it without a restart.`,
    masked: `${unit} is masked. Run "${repair.command}", which unmasks and enables it without a restart.`,
    missing: `The unit file of ${unit} is missing. Install the package ${packageName} if it was removed, then run "${repair.command}".`,
    'requirement-masked': `${unit} requires corosync.service, which is masked. Run "systemctl unmask corosync.service" on the node.`,
    'condition-failed': `A condition of ${unit} is not met. "systemctl cat ${unit}" on the host lists its conditions.`,
    ...cures,
  })[kind];

const fileAdviceOn = (obstacle: BootObstacle, { unit, cures }: Daemon): string | undefined => {
  const advice = cures[obstacle.kind];
  if (!advice) return describeUnitObstacle(obstacle.unit ?? unit, obstacle) ?? undefined;
  return obstacle.detail ? `${advice} "corosync -t" says: “${obstacle.detail}”` : advice;
};

/** Whether a daemon that runs now would also run after a reboot. */
const bootVerdict = (found: readonly BootObstacle[] | null, daemon: Daemon): CheckVerdict => {
  const { unit } = daemon;
  if (found === null) return unknown({ unit, why: 'the unit could not be read, or its files could not be tested' });
  if (found.length === 0) return met({ unit });
  const obstacles = found.map(({ kind }) => kind);
  // The fix for a file may be a script, so it cannot be joined with other advice. The next check names the other obstacles.
  const fileFix = found.map((obstacle) => fileAdviceOn(obstacle, daemon)).find(Boolean);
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
  'config-refused':
    'corosync would not start, because it refuses its configuration. Do not restart or reload it until you have corrected that.',
  'key-missing':
    'corosync would not start, because its key is missing or too short. Copy /etc/corosync/authkey, or the file that totem.keyfile names, from another node. Do not generate a new one.',
  'log-denied':
    'corosync would not start, because it cannot open the "logfile" that corosync.conf names. Create its directory, usually with "mkdir -p /var/log/corosync", or make it writable.',
  'database-damaged': `The device would not start, because its database is damaged. Run "${repair.command}", which builds a new one.`,
});

/** What votequorum refuses beside a device when it starts (votequorum_readconfig). `corosync -t` does not load it. */
const conflictsIn = ({ quorum }: ConfView): string[] => {
  if (!quorum.device) return [];
  const conflicts = {
    two_node: quorum.twoNode,
    expected_votes: quorum.expectedVotes !== null && quorum.expectedVotes - (quorum.device.votes ?? 1) < 2,
    auto_tie_breaker: quorum.autoTieBreaker,
    last_man_standing: quorum.lastManStanding,
    allow_downscale: quorum.allowDownscale,
  };
  return Object.entries(conflicts).flatMap(([key, isSet]) => (isSet ? `quorum.${key}` : []));
};

const conflictVerdict = (conflicts: readonly string[], repair: Action): CheckVerdict => {
  const why = `corosync would not start, because corosync.conf has ${conflicts.join(' and ')} beside the device.`;
  const isRepairable = conflicts.every((key) => CONFLICTING.includes(key));
  const fix = isRepairable ? byRunning(repair, why) : `${why} Remove that from the file on every node.`;
  return failed(fix, { unit: 'corosync.service', conflicts });
};

export const DEVICE_STARTS_AT_BOOT: Check<{ probe: Probed & { readonly config: ConfView | null }; repair: Action }> = {
  code: 'device_starts_at_boot',
  check: ({ probe: { config, bootObstacles }, repair }) => {
    const conflicts = config ? conflictsIn(config) : [];
    if (conflicts.length > 0 && !bootObstacles?.length) return conflictVerdict(conflicts, repair);
    return bootVerdict(bootObstacles, {
      unit: DEVICE_UNIT,
      packageName: 'corosync-qdevice',
      repair,
      cures: deviceCures(repair),
    });
  },
};
