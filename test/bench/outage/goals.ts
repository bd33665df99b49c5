import { NODES_OF_ONE } from '../readings/fleet.ts';
import { PROVIDER_RECEIVERS, type Receiver } from './receivers.ts';
import type { Figures } from './run-outage.ts';

export const GOALS = {
  messages: 3,
  silentSeconds: 120,
  firstMessageSeconds: 180,
  recordedSeconds: 60,
  healthySeconds: 90,
  /** The regular one, and a few while the state settles. */
  readingsOfNodePerMinute: 3,
};

/** When a receiver got its messages, in seconds since the outage began. */
export const timesOf = ({ messages }: Figures, receiver: Receiver): readonly number[] =>
  messages.filter((message) => message.receiver === receiver).map(({ seconds }) => seconds);

const missedMessages = (figures: Figures, receiver: Receiver): (string | false)[] => {
  const times = timesOf(figures, receiver);
  if (figures.fault === 'reboot') return [times.length > 0 && `${receiver} got ${times.length} messages`];
  const isProvider = PROVIDER_RECEIVERS.some((name) => name === receiver);
  const isVoteMissing = figures.fault === 'arbiter';
  const first = Math.min(...times);
  return [
    times.length > GOALS.messages && `${receiver} got ${times.length} messages`,
    times.length < 2 && (isProvider || isVoteMissing) && `${receiver} did not hear of both beginning and end`,
    first <= GOALS.silentSeconds && `${receiver} heard already after ${first} s`,
    isProvider && isVoteMissing && first > GOALS.firstMessageSeconds && `${receiver} first heard after ${first} s`,
  ];
};

/** How often each node was read while the recorded outage lasted. */
export const readingsPerMinute = ({ clusters, phases: { waiting } }: Figures): number =>
  Number((waiting.nodeChecks / (clusters * NODES_OF_ONE) / (waiting.seconds / 60)).toFixed(1));

/** A lost uplink has no goals for its beginning: no vote is missing, and each host has to time out first. */
export const missedGoals = (figures: Figures): readonly string[] => {
  const { fault, phases, incidents, lateAlerts, errors } = figures;
  const { recording, recovering } = phases;
  const readings = readingsPerMinute(figures);
  return [
    ...Object.entries(phases).map(([name, { isComplete }]) => !isComplete && `the phase "${name}" did not end`),
    ...[...PROVIDER_RECEIVERS, 'customer' as const].flatMap((receiver) => missedMessages(figures, receiver)),
    incidents !== 1 && `${incidents} incidents`,
    fault !== 'uplink' && recording.seconds > GOALS.recordedSeconds && `recorded after ${recording.seconds} s`,
    readings > GOALS.readingsOfNodePerMinute && `each node was read ${readings} times a minute`,
    recovering.seconds > GOALS.healthySeconds && `healthy after ${recovering.seconds} s`,
    ...Object.entries(lateAlerts).map(([rule, count]) => `${count} alerts ${rule} opened after their cause had ended`),
    errors.length > 0 && `${errors.length} errors in the log`,
  ].filter((missed) => missed !== false);
};
