import { guestTitle } from '../../../client/guest-title.ts';
import type { FleetSummary, GuestPrediction, GuestRecovery, Guests, GuestTally } from '../../../client/umpire.ts';
import { pathOf, quoted } from '../find.ts';
import type { Columns } from './terminal.ts';
import { age, counted, indented } from './text.ts';

type Named = Parameters<typeof pathOf>[0];

const OUTCOMES: Readonly<Record<GuestPrediction['outcome'], string>> = {
  restarts: 'restarts',
  restarts_from_copy: 'restarts from its replica',
  by_hand: 'can be started by hand',
  unknown: 'unknown',
  stays_down: 'stays down',
};

const outcomeOf = ({ outcome, copyAt, isConfirmed }: GuestPrediction): string =>
  `${OUTCOMES[outcome]}${copyAt ? `, with data that is ${age(copyAt)} old` : ''}${isConfirmed ? ' (confirmed by a person)' : ''}`;

export const GUEST_COLUMNS: Columns<GuestPrediction> = {
  id: ({ id }) => id,
  type: ({ type }) => type,
  name: ({ name }) => name,
  node: ({ node }) => node,
  outcome: outcomeOf,
  needed: ({ isNeeded }) => (isNeeded ? 'yes' : 'no'),
};

const startText = (action: GuestPrediction['action'], node: string): string[] =>
  action ? [`When ${node} is off, run as root on ${action.host}:\n${indented(action.command)}`] : [];

const predictionText = (guest: GuestPrediction): string => {
  const reasons = guest.reasons.map(({ why, subject, fix }) => `${why}${subject ? ` (${subject})` : ''} Fix: ${fix}`);
  const details = [...reasons, ...startText(guest.action, guest.node)];
  return `${guestTitle(guest)} on ${guest.node}: ${outcomeOf(guest)}\n${indented(details.join('\n'))}`;
};

/** These have nothing to do with the guest. */
const OF_CLUSTER: readonly string[] = ['no_quorum', 'quorum_unknown', 'evidence_outdated'];

/** A reason that concerns the whole cluster is given once. */
const reasonsText = (guests: readonly GuestPrediction[]): string[] => {
  const isOfCluster = ({ reasons }: GuestPrediction): boolean => reasons.every(({ code }) => OF_CLUSTER.includes(code));
  const common = guests.filter(isOfCluster);
  const reasons = new Set(common.flatMap(({ reasons: own }) => own.map(({ why, fix }) => `${why} Fix: ${fix}`)));
  return [
    ...(common.length > 0 ? [`${counted(common.length, 'guest')}: ${[...reasons].join(' ')}`] : []),
    ...guests.filter((guest) => !isOfCluster(guest)).map(predictionText),
  ];
};

/** The guests that are not protected, with their reasons, and the warnings. */
export const unprotectedText = ({ guests, warnings, problem, readAt }: Guests): string[] => [
  ...reasonsText(guests.filter(({ isProtected, isNeeded }) => isNeeded && !isProtected)),
  ...(guests.some(({ isNeeded, isConfirmable }) => isNeeded && isConfirmable)
    ? ['To confirm a guest: umpire guests CLUSTER --confirm ID']
    : []),
  ...warnings.map(({ message, subject }) => `Warning: ${message} (${subject})`),
  ...(problem ? [`${problem.message}${readAt ? ` The last complete reading is ${age(readAt)} old.` : ''}`] : []),
];

export const guestsLine = (tally: GuestTally, cluster: Named): string | null => {
  if (tally.verdict === 'not_applicable') return null;
  return tally.verdict === 'protected'
    ? tally.headline
    : `${tally.headline} To see why: umpire guests ${quoted(pathOf(cluster))}`;
};

export const guestsDownText = (cluster: FleetSummary['guestsDown'][number]): string => {
  const path = pathOf({ ...cluster, name: cluster.clusterName ?? cluster.clusterId });
  return `Down in ${path} since a node failed: ${cluster.guests.join(', ')}. To see why: umpire guests ${quoted(path)}`;
};

const causeOf = ({ reason, isUnderHa, hasHaGivenUp, waitsForNode }: GuestRecovery): string[] => [
  ...(reason ? [`As predicted: ${reason.why}`] : []),
  ...(hasHaGivenUp ? ['HA has given up. See /manual/how-to/guests#after-a-failure'] : []),
  ...(waitsForNode ? ['It waits for its own node.'] : []),
  ...(reason || hasHaGivenUp || waitsForNode ? [] : [isUnderHa ? 'HA should restart it.' : 'It is not under HA.']),
];

const recoveryText = (guest: GuestRecovery): string => {
  const { state, node, copyAt, action } = guest;
  const copy = copyAt ? [`Its replica is from ${copyAt.slice(0, 16).replace('T', ' ')} UTC, or a little later.`] : [];
  const first = state === 'down' ? ['does not run.', ...causeOf(guest)] : [`runs again on ${node}.`];
  const start = startText(action, 'its node').map((text) => indented(text));
  return [[guestTitle(guest), ...first, ...copy].join(' '), ...start].join('\n');
};

/** What has become of the guests of a node that failed. Those that do not run come first. */
export const recoveriesText = (guests: readonly GuestRecovery[] | null | undefined): string[] =>
  (['down', 'restarted'] as const).flatMap((state) =>
    (guests ?? []).filter((one) => one.state === state).map(recoveryText),
  );
