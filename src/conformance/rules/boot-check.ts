import { answer, type Sections } from '../../corosync/facts/sections.ts';
import type { Action } from '../../kernel/action.ts';
import { failed, met, unknown, type Check, type CheckVerdict } from './check.ts';

const OBSTACLES = ['disabled', 'masked', 'missing', 'requirement-masked', 'condition-failed'] as const;
export type BootObstacle = (typeof OBSTACLES)[number];

const isObstacle = (word: string): word is BootObstacle => OBSTACLES.some((known) => known === word);

/** The output of `boot_obstacles`; null if it is not understood. */
export const bootObstaclesOf = (sections: Sections): readonly BootObstacle[] | null => {
  const text = answer(sections, 'boot')?.trim() ?? '';
  if (text === 'ready') return [];
  const words = text.split(' ', OBSTACLES.length);
  return words.every(isObstacle) ? words : null;
};

interface Daemon {
  readonly unit: string;
  readonly packageName: string;
  /** The job that enables it. */
  readonly repair: Action;
}

const adviceOn = (obstacle: BootObstacle, { unit, packageName, repair }: Daemon): string =>
  ({
    disabled: `${unit} is not enabled. Run "${repair.command}", which enables it without a restart.`,
    masked: `${unit} is masked. Run "${repair.command}", which unmasks and enables it without a restart.`,
    missing: `The unit file of ${unit} is missing. Install the package ${packageName} if it was removed, then run "${repair.command}".`,
    'requirement-masked': `${unit} requires corosync.service, which is masked. Run "systemctl unmask corosync.service" on the node.`,
    'condition-failed': `A condition of ${unit} is not met. "systemctl cat ${unit}" on the host lists its conditions.`,
  })[obstacle];

/** Whether a daemon that runs now would also run after a reboot. */
const bootVerdict = (obstacles: readonly BootObstacle[] | null, daemon: Daemon): CheckVerdict => {
  const { unit } = daemon;
  if (obstacles === null) return unknown({ unit, why: 'the state of the unit could not be read' });
  if (obstacles.length === 0) return met({ unit });
  const mend = obstacles.map((obstacle) => adviceOn(obstacle, daemon)).join(' ');
  const isRepairable = obstacles.every((obstacle) => obstacle === 'disabled' || obstacle === 'masked');
  return failed(isRepairable ? { mend, action: daemon.repair } : mend, { unit, obstacles });
};

interface Probed {
  readonly bootObstacles: readonly BootObstacle[] | null;
}

export const QNETD_STARTS_AT_BOOT: Check<{ facts: Probed; place: { unit: string }; repair: Action }> = {
  code: 'qnetd_starts_at_boot',
  check: ({ facts, place: { unit }, repair }) =>
    bootVerdict(facts.bootObstacles, { unit, packageName: 'corosync-qnetd', repair }),
};

export const DEVICE_STARTS_AT_BOOT: Check<{ probe: Probed; repair: Action }> = {
  code: 'device_starts_at_boot',
  check: ({ probe, repair }) =>
    bootVerdict(probe.bootObstacles, { unit: 'corosync-qdevice.service', packageName: 'corosync-qdevice', repair }),
};
