import type { ReasonCode } from '../../../guests/rules/prediction/reasons.ts';
import type { Fix } from '../../exposure/rules/exposure.ts';
import { writtenCount } from '../formats.ts';
import { labelOf, shortened, type Telling } from '../story-sentences.ts';
import type { Words } from '../words/words.ts';
import {
  isOnlyGuestsIssue,
  type ExposedInReport,
  type DownGuests,
  type GuestsInReport,
  type UnprotectedGuest,
} from './exposure.ts';

/** These limits keep the summary on one page. */
export const MOST_TASKS = 4;
const MOST_NAMES = 5;

/** An owner wants to know what kind of work is due, not the command. */
const TASKS: Partial<Record<Fix, keyof Words['summary']['tasks']>> = {
  'bring-node-back': 'server',
  'start-corosync': 'server',
  'repair-connection': 'connection',
  'restore-monitoring': 'connection',
  onboard: 'setUp',
};

type Cure = keyof Words['summary']['cures'];

const CURES: Partial<Record<ReasonCode, Cure>> = {
  not_under_ha: 'automate',
  ha_error: 'repair',
  ha_disarmed: 'repair',
  ha_frozen: 'repair',
  ha_not_running: 'repair',
  node_in_maintenance: 'repair',
  restricted_to_node: 'allow',
  kept_apart: 'allow',
  local_disk: 'copy',
  no_replica_yet: 'copy',
  replica_outdated: 'copy',
  only_marked_shared: 'copy',
  storage_needs_node: 'copy',
  ceph_without_majority: 'copy',
};

const cureOf = ({ outcome, reason }: UnprotectedGuest): Cure =>
  outcome === 'unknown' ? 'test' : (CURES[reason] ?? 'equip');

export interface Needs {
  readonly exposed: readonly ExposedInReport[];
  readonly guests: readonly GuestsInReport[];
  /** Of the first few clusters that have any. */
  readonly unprotected: readonly UnprotectedGuest[];
  readonly down: readonly DownGuests[];
  readonly offboarded: ReadonlySet<string>;
}

/** What needs doing, most urgent first. */
export const tasksOf = (
  { exposed, guests, unprotected, down, offboarded }: Needs,
  hasSplit: boolean,
  frame: Telling,
  { summary: says }: Words,
): string[] => {
  const listed = (names: readonly string[]): string => {
    const more =
      names.length > MOST_NAMES ? [says.others(writtenCount(names.length - MOST_NAMES, frame.language))] : [];
    return new Intl.ListFormat(frame.language).format([
      ...names.slice(0, MOST_NAMES).map((name) => says.quoted(shortened(name))),
      ...more,
    ]);
  };
  const about = (cluster: DownGuests | GuestsInReport, text: string): string =>
    frame.namesClusters ? says.about(labelOf(cluster, frame), text) : text;
  const ofGuests = ({ clusterId, verdict }: GuestsInReport): string[] => {
    const downIds = down.flatMap((one) => (one.clusterId === clusterId ? one.guests.map(({ id }) => id) : []));
    const all = unprotected.filter((one) => one.clusterId === clusterId);
    if (all.length === 0) return [says.tasks[verdict === 'exposed' ? 'guests' : 'guestsUnknown']];
    const byCure = Map.groupBy(
      all.filter(({ id }) => !downIds.includes(id)),
      cureOf,
    );
    return [...byCure].map(([cure, own]) => says.cures[cure](listed(own.map(({ name }) => name))));
  };
  const tasks = [
    ...down.map((one) => about(one, says.startAgain(listed(one.guests.map(({ name }) => name))))),
    ...(hasSplit ? [says.tasks.checkData] : []),
    ...exposed.map((one) =>
      says.about(
        labelOf(one, frame),
        says.tasks[offboarded.has(one.clusterId) ? 'removed' : (TASKS[one.fix] ?? 'repair')],
      ),
    ),
    ...guests.filter(isOnlyGuestsIssue).flatMap((one) => ofGuests(one).map((text) => about(one, text))),
  ];
  const more = tasks.length > MOST_TASKS ? [says.more(writtenCount(tasks.length - MOST_TASKS, frame.language))] : [];
  return tasks.length === 0 ? [says.nothingToDo] : [...tasks.slice(0, MOST_TASKS), ...more];
};
