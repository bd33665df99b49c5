import { RULES, type Config, type Scenario } from './state.ts';

const suiting = (listed: number): Omit<Config, 'qnetd'> => ({
  listed,
  algorithm: listed % 2 === 0 ? 'ffsplit' : 'lms',
});

/** A move or an adoption. */
export const move = (nodes: number, faults: number): Scenario => ({
  ...RULES,
  ...{ nodes, dead: 0, faults, without: [], how: 'follow', proxmox: false, startsWithoutA: false, names: 'current' },
  configs: { previous: { ...suiting(nodes), qnetd: 'A' }, next: { ...suiting(nodes), qnetd: 'B' } },
});

export const promotion = (nodes: number, faults: number): Scenario => ({
  ...move(nodes, faults),
  startsWithoutA: true,
});

export const withStaleAddress = (scenario: Scenario): Scenario => ({ ...scenario, names: 'stale' });

/** A rebuild or a promotion under the same name. Each node follows the name when its name server answers, which may be never. */
export const takeOver = (nodes: number, faults: number): Scenario => {
  const config: Config = { ...suiting(nodes), qnetd: 'B' };
  const configs = { previous: config, next: config };
  return { ...promotion(nodes, faults), names: 'taken-over', without: ['edit', 'person', 'restore'], configs };
};

/** An edit could change the votes of one partition with or without a hand-over, so it is no fault of the protocol here. */
export const changeOfAlgorithm = (nodes: number, faults: number, to: Config['algorithm']): Scenario => ({
  ...move(nodes, faults),
  how: 'in-gap',
  without: ['edit', 'person'],
  configs: {
    previous: { qnetd: 'A', listed: nodes, algorithm: to === 'lms' ? 'ffsplit' : 'lms' },
    next: { qnetd: 'A', listed: nodes, algorithm: to },
  },
});

/** Two of three nodes go to another qnetd, and take the dead one off their list. */
export const withDeadNode = (faults: number): Scenario => ({
  ...move(2, faults),
  dead: 1,
  how: 'shorten',
  without: ['edit'],
  configs: { previous: { ...suiting(3), qnetd: 'A' }, next: { ...suiting(2), qnetd: 'B' } },
});

export const onProxmox = (scenario: Scenario): Scenario => ({ ...scenario, proxmox: true });
