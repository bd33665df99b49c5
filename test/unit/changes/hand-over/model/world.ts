import type { Side } from '../../../../../src/changes/steps/hand-over/rules/protocol.ts';
import { quorumOf } from '../../../../../src/votes/rules/arithmetic.ts';
import { at, type Events, type Node, type Qnetd, type Scenario, type State } from './state.ts';

/* corosync, systemd, the two qnetds, and what can go wrong with them. A qnetd votes for any one partition, which is the worst case. */

export const together = (state: State, i: number, j: number): boolean =>
  at(state, i).power === 'on' && at(state, j).power === 'on' && !(((state.cut >> i) ^ (state.cut >> j)) & 1);

/** A bit for each node in the partition of node `i`. */
const members = (state: State, i: number): number =>
  state.nodes.reduce((bits, _, j) => (together(state, i, j) ? bits | (1 << j) : bits), 0);

export const isWhole = (state: State, { nodes }: Scenario): boolean => (~members(state, 0) & ((1 << nodes) - 1)) === 0;

const accepts = (scenario: Scenario, database: Side, qnetd: Qnetd): boolean =>
  !scenario.oneQnetdPerDatabase ||
  scenario.configs[database].qnetd === qnetd ||
  (scenario.names === 'taken-over' && database === 'previous');

const isConnected = (state: State, scenario: Scenario, { device, database }: Node): boolean =>
  device !== null && (device === 'B' || state.isAUp) && accepts(scenario, database, device);

export const isVoting = (state: State, scenario: Scenario, node: Node): boolean =>
  node.vote && isConnected(state, scenario, node);

export const isQuorate = (state: State, scenario: Scenario, i: number): boolean => {
  const { power, running, vote } = at(state, i);
  const { algorithm, listed } = scenario.configs[running];
  const deviceVotes = algorithm === 'lms' ? listed - 1 : 1;
  const nodeVotes = state.nodes.reduce((sum, _, j) => (together(state, i, j) ? sum + 1 : sum), 0);
  return power === 'on' && nodeVotes + (vote ? deviceVotes : 0) >= quorumOf(listed + deviceVotes);
};

/** Changes the membership. corosync then counts a vote only after the device has cast it again. */
const regroup = (state: State, scenario: Scenario, change: () => unknown): void => {
  const before = state.nodes.map((_, i) => members(state, i));
  change();
  state.nodes.forEach((node, i) => {
    if (members(state, i) !== before[i]) node.vote = false;
    if (isWhole(state, scenario)) node.seesAll = true;
  });
};

export const startDevice = (state: State, scenario: Scenario, node: Node, qnetd?: Qnetd): void => {
  node.device = node.isStale ? 'A' : (qnetd ?? node.side ?? scenario.configs[node.running].qnetd);
  if (!isConnected(state, scenario, node)) node.vote = false;
};

/** As pmxcfs does it: every member of the writer's partition gets the file, and a reload follows. */
export const writeToPartition = (state: State, side: Side): void => {
  state.nodes.forEach((node, j) => {
    if (together(state, 0, j)) node.file = side;
  });
  state.isReloadPending = true;
};

export const worldEvents = (state: State, scenario: Scenario, events: Events): void => {
  const { step, repair, fault } = events;
  if (state.cut) repair('the link heals', (next) => regroup(next, scenario, () => (next.cut = 0)));
  else
    for (let cut = 2; cut < 2 ** state.nodes.length; cut += 2)
      fault('link', `the link fails (${cut})`, (next) => regroup(next, scenario, () => (next.cut = cut)));
  const mustStayOff =
    scenario.names === 'taken-over' &&
    scenario.oldHostStaysOff &&
    state.nodes.some(({ database }) => database !== 'next');
  if (!state.isAUp && !mustStayOff) repair('qnetd A returns', (next) => (next.isAUp = true));
  if (state.isReloadPending && at(state, 0).power === 'on')
    step('the reload reaches the partition of node 1', (next) => {
      next.isReloadPending = false;
      next.nodes.forEach((node, j) => {
        if (together(next, 0, j)) node.running = node.file;
        else node.missedReload = node.power !== 'on';
      });
    });
  // Also stands for pvecm, and for a blocked write of the service that goes through much later.
  for (const side of ['previous', 'next'] as const)
    fault('edit', `someone writes the ${side} corosync.conf`, (next) => writeToPartition(next, side));
  state.nodes.forEach((_, i) => {
    powerEvents(state, scenario, events, i);
    if (at(state, i).power !== 'on') return;
    deviceEvents(state, scenario, events, i);
    if (scenario.names !== 'current') nameEvents(state, scenario, events, i);
  });
};

const powerEvents = (state: State, scenario: Scenario, { step, repair, fault }: Events, i: number): void => {
  const { power, missedReload, held } = at(state, i);
  const name = `node ${i + 1}`;
  const boot = (next: State, as: Node['power']): void =>
    regroup(next, scenario, () => Object.assign(at(next, i), { power: as, running: at(next, i).file }));
  if (i >= scenario.nodes) {
    const isCutOff = ((state.cut >> i) & 1) === 1;
    if (power === 'off' && isCutOff && !scenario.deadNodesStayOff)
      step(`${name}, which was declared dead, boots`, (next) => boot(next, 'on'));
  } else if (power === 'off') repair(`${name} boots`, (next) => boot(next, missedReload ? 'out' : 'on'));
  else if (power === 'out')
    step(`${name} is given the current file, and starts corosync`, (next) => {
      const { file } = next.nodes.find((node) => !node.missedReload) as Node;
      Object.assign(at(next, i), { missedReload: false, file });
      boot(next, 'on');
    });
  else
    fault('power', `${name} loses power`, (next) => {
      const off = { power: 'off', device: null, seesAll: false, hasLooked: false, held: held && scenario.holdIsOnDisk };
      regroup(next, scenario, () => Object.assign(at(next, i), off));
    });
};

const nameEvents = (state: State, scenario: Scenario, { step, repair, fault }: Events, i: number): void => {
  const { isStale, database, device } = at(state, i);
  const name = `node ${i + 1}`;
  if (isStale)
    repair(`the name server of ${name} answers`, (next) => {
      const node = at(next, i);
      node.isStale = false;
      // A device looks the name up at each attempt, but keeps a connection that it has.
      if (node.device !== null && !isConnected(next, scenario, node)) startDevice(next, scenario, node);
    });
  else if (scenario.names === 'stale')
    fault('stale', `${name} has an old address for B, and no name server`, (next) => {
      at(next, i).isStale = true;
      next.isExcused = true;
    });
  // A refusal ends no connection, so it changes nothing while the device has one to A.
  const isAtA = device === 'A' && state.isAUp;
  if (scenario.names === 'taken-over' && database === 'previous' && !isAtA)
    step(`${name} is made to refuse A`, (next) => (at(next, i).database = 'next'));
};

const deviceEvents = (state: State, scenario: Scenario, { step, fault }: Events, i: number): void => {
  const node = at(state, i);
  const name = `node ${i + 1}`;
  if (node.seesAll && !isWhole(state, scenario))
    step(`${name} notices who has left`, (next) => (at(next, i).seesAll = false));
  if (node.device === null && !node.held) {
    step(`systemd starts the device of ${name}`, (next) => startDevice(next, scenario, at(next, i)));
    fault('race', `a reload resets the address just as the device of ${name} starts`, (next) => {
      startDevice(next, scenario, at(next, i), scenario.configs[node.file].qnetd);
      next.isExcused = true;
    });
  }
  if (node.device === null && node.vote)
    step(`the left-over vote of ${name} ends`, (next) => (at(next, i).vote = false));
  if (node.held && node.seesAll && !scenario.noSelfRelease)
    step(`a timer on ${name} sees all nodes, and lifts the hold`, (next) => (at(next, i).held = false));
  const hasRival = state.nodes.some(
    (other, j) => isVoting(state, scenario, other) && other.device === node.device && !together(state, i, j),
  );
  if (isConnected(state, scenario, node) && !node.vote && !hasRival)
    step(`qnetd ${node.device} votes for ${name}`, (next) => {
      at(next, i).vote = true;
      at(next, i).seesAll = isWhole(next, scenario);
    });
};
