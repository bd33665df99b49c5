import {
  FIRST_ORDER,
  kindOfReload,
  nextOrder,
  type OrderAnswer,
  type Goal,
  type Order,
  type OrderOutcome,
  type Side,
} from '../../../../../src/changes/steps/hand-over/rules/protocol.ts';
import { obey } from './node-orders.ts';
import { at, type Events, type Scenario, type Service, type State } from './state.ts';
import { isQuorate, isWhole, together, writeToPartition } from './world.ts';

/* The job around the protocol: its stages as hand-over-stages.ts plans them, and the loop of send-orders.ts. */

const unanswered = ({ nodes }: Scenario, order: Order): null[] =>
  Array<null>(order.kind === 'change' ? 1 : nodes).fill(null);

const stagesOf = ({ how, fileComesLast }: Scenario): Service['stages'] => {
  if (how === 'in-gap' || !fileComesLast) return ['orders', 'finish'];
  return how === 'shorten' ? ['file', 'orders', 'finish'] : ['orders', 'file', 'finish'];
};

export const newJob = (scenario: Scenario, goal: Side, sent: readonly Order[] = []): Service => ({
  goal,
  stages: stagesOf(scenario),
  order: FIRST_ORDER,
  stored: FIRST_ORDER,
  answers: unanswered(scenario, FIRST_ORDER),
  sent,
});

const goalOf = (scenario: Scenario, side: Side): Goal => {
  if (!scenario.fileComesLast) return { side, change: 'strict' };
  if (scenario.how !== 'in-gap') return { side, change: 'none' };
  return { side, change: scenario.strictReload ? kindOfReload(scenario.nodes) : 'lenient' };
};

/** The real decision, unless the scenario breaks one of its rules. */
const decide = (scenario: Scenario, { order, goal }: Service, given: readonly OrderAnswer[]): OrderOutcome => {
  let answers = given;
  if (order.kind === 'hold' && !scenario.waitsForAll && answers.some(({ kind }) => kind === 'done'))
    answers = answers.map(() => ({ kind: 'done' }));
  if (order.kind === 'claim' && !scenario.asksWhereDevicesAre)
    answers = answers.map((answer) => (answer.kind === 'done' ? { kind: 'done', side: 'previous' } : answer));
  const side = order.kind === 'hold' && !scenario.releasesStoredSide ? 'previous' : order.side;
  return nextOrder({ ...order, side }, answers, goalOf(scenario, goal));
};

const withOrder = ({ order, sent }: Service): readonly Order[] =>
  (order.kind === 'hold' || order.kind === 'release') && !sent.includes(order) ? [...sent, order] : sent;

export const serviceEvents = (state: State, scenario: Scenario, events: Events): void => {
  const { service } = state;
  const proceed = (next: State): unknown => (next.service.stages = service.stages.slice(1));
  const [stage] = service.stages;
  if (stage === 'orders') orderEvents(state, scenario, events);
  if (stage === 'file' && changeFile(state, scenario, events, service.goal))
    events.step('the file has followed', proceed);
  if (stage === 'finish' || stage === 'unfinish') {
    const side = stage === 'finish' ? null : scenario.configs.next.qnetd;
    const left = taking(state, scenario).filter((i) => (at(state, i).side === null) !== (side === null));
    for (const i of left.filter((index) => at(state, index).power !== 'off'))
      events.step(`node ${i + 1} is told to ${stage}`, (next) => (at(next, i).side = side));
    if (left.length === 0) events.step(`all nodes were told to ${stage}`, proceed);
  }
  if (stage === undefined && needsReconciliation(state, scenario) && passesGates(state, scenario))
    events.step(
      'a reconcile job begins',
      (next) => (next.service = newJob(scenario, service.goal, withOrder(service))),
    );
  jobFaults(state, scenario, events);
};

const taking = (state: State, { nodes }: Scenario): number[] => state.nodes.slice(0, nodes).map((_, i) => i);

/** A job is refused while a node cannot look the name of its qnetd up. */
const passesGates = (state: State, scenario: Scenario): boolean =>
  isWhole(state, scenario) && !state.nodes.some(({ isStale }) => isStale);

const needsReconciliation = (state: State, scenario: Scenario): boolean => {
  if (scenario.names === 'taken-over') return false;
  const { goal } = state.service;
  const { qnetd } = scenario.configs[goal];
  return state.nodes
    .slice(0, scenario.nodes)
    .some(
      ({ held, file, database, device }) => held || file !== goal || database !== goal || (device ?? qnetd) !== qnetd,
    );
};

/** @returns whether all nodes run that file */
const changeFile = (state: State, scenario: Scenario, { step }: Events, side: Side): boolean => {
  const nodes = taking(state, scenario);
  const lacking = nodes.filter((i) => at(state, i).file !== side);
  if (!scenario.proxmox)
    for (const i of lacking.filter((index) => at(state, index).power === 'on'))
      step(`node ${i + 1} gets the ${side} corosync.conf`, (next) => (at(next, i).file = side));
  else if ((isWhole(state, scenario) || isQuorate(state, scenario, 0)) && lacking.some((i) => together(state, 0, i)))
    step(`/etc/pve gets the ${side} corosync.conf`, (next) => writeToPartition(next, side));
  if (lacking.length > 0) return false;
  const isRunning = nodes.every((i) => at(state, i).power === 'on' && at(state, i).running === side);
  if (!isRunning) step('a reload is asked for', (next) => (next.isReloadPending = true));
  return isRunning;
};

const orderEvents = (state: State, scenario: Scenario, events: Events): void => {
  const { step, fault } = events;
  const { order, answers, goal } = state.service;
  const answer = (next: State, i: number, given: OrderAnswer | null): unknown =>
    (next.service.answers = answers.with(i, given));
  answers.forEach((given, i) => {
    if (given !== null) return;
    const isChange = order.kind === 'change';
    const what = isChange ? 'the change' : `${order.kind} ${order.number} (${order.side}) on node ${i + 1}`;
    const fail = (next: State): unknown => answer(next, i, { kind: 'failed' });
    const isHopeless = isChange ? order.side !== goal || !isWhole(state, scenario) : at(state, i).power !== 'on';
    if (isHopeless) step(`${what} fails`, fail);
    else fault('silence', `${what} is not answered in time`, fail);
    if (!isChange && !isHopeless) step(what, (next) => answer(next, i, obey(next, scenario, at(next, i), order)));
    if (isChange && order.side === goal && changeFile(state, scenario, events, goal))
      step('the change is complete', (next) => answer(next, i, { kind: 'done' }));
  });
  if (answers.every((given) => given !== null)) decisionEvents(state, scenario, events, answers);
};

const decisionEvents = (
  state: State,
  scenario: Scenario,
  { step, fault }: Events,
  answers: readonly OrderAnswer[],
): void => {
  const { service } = state;
  const outcome = decide(scenario, service, answers);
  const send = (next: State, order: Order): void => {
    const isStored = scenario.storesFirst || order.kind !== 'release';
    const sent = order === service.order ? service.sent : withOrder(service);
    const stored = isStored ? order : service.stored;
    next.service = { ...service, order, stored, sent, answers: unanswered(scenario, order) };
  };
  if (outcome === 'finished')
    return step('the hand-over is finished', (next) => {
      send(next, service.order);
      next.service.stages = service.stages.slice(1);
    });
  if (outcome === 'failed') return step('the order is repeated', (next) => send(next, service.order));
  const label = `the service decides on ${outcome.kind} ${outcome.number} (${outcome.side})`;
  // Without a limit on the attempts in a broken cluster, the numbers would grow for ever.
  const beginsAgain = outcome.kind === 'claim' || (outcome.kind === 'hold' && service.order.kind !== 'claim');
  if (!beginsAgain || isWhole(state, scenario)) step(label, (next) => send(next, outcome));
  else fault('haste', `${label}, although the cluster is not whole`, (next) => send(next, outcome));
};

const jobFaults = (state: State, scenario: Scenario, { fault }: Events): void => {
  const { service } = state;
  const [stage] = service.stages;
  const again = { order: service.stored, answers: unanswered(scenario, service.stored) };
  if (stage === 'orders')
    fault('crash', 'the service crashes, and continues with the stored order', (next) =>
      Object.assign(next.service, again),
    );
  if (stage !== undefined && service.goal === 'next' && !scenario.startsWithoutA && scenario.how !== 'shorten')
    fault('undo', 'the job is to be undone', (next) => {
      const before =
        stage === 'orders'
          ? []
          : [...(stage === 'finish' ? ['unfinish'] : []), ...(scenario.how === 'follow' ? ['file'] : [])];
      Object.assign(next.service, again, { goal: 'previous', stages: [...before, 'orders', 'finish'] });
    });
  for (const goal of scenario.how === 'shorten' ? (['next'] as const) : (['previous', 'next'] as const))
    fault('restore', `a backup is restored, and a new job heads for the ${goal} side`, (next) => {
      Object.assign(next, { service: newJob(scenario, goal, withOrder(service)), isExcused: true });
    });
  for (const i of taking(state, scenario).filter((index) => at(state, index).power === 'on'))
    for (const order of withOrder(service))
      fault('late', `${order.kind} ${order.number} (${order.side}) reaches node ${i + 1} late`, (next) =>
        obey(next, scenario, at(next, i), order),
      );
};
