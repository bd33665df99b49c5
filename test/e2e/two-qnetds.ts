import { expect } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { Inventory } from './inventory.ts';
import { Service } from './service.ts';

const DYING_MAIN = new URL('./dying-service.ts', import.meta.url).pathname;

/** The ports of the qnetd that customers share, and of the first customer's own. */
export const SHARED = 5403;
export const OWN = 5410;

/** Who is connected to a qnetd, by the addresses of its clients. */
export const clientsOf = async (arbiter: LabHost, port: number): Promise<string[]> => {
  const at = port === SHARED ? '' : `-p /run/umpire-qnetd/${port}/qnetd.sock`;
  const { stdout } = await arbiter.run(`corosync-qnetd-tool ${at} -l -v`, { allowFailure: true });
  return [...stdout.matchAll(/Client address:\s+\S*?([\d.]+):\d+/g)].map(([, address]) => address ?? '').toSorted();
};

/** Duo and the arbiter in their initial state, and a service that can be made to die or fail at a step. */
export const movable = async (lab: Lab) => {
  await lab.reset('arbiter');
  await lab.reset('duo');
  const service = await Service.start({ main: DYING_MAIN });
  const inventory = await Inventory.begin(service.client, lab);
  const id = await inventory.register('duo');
  /** On the shared qnetd; the customer also has a dedicated one. */
  const onboard = async (): Promise<void> => {
    for (const isolation of ['shared', 'per-customer'] as const)
      expect((await inventory.prepareArbiter(isolation)).state).toBe('done');
    expect((await inventory.onboard(id)).state).toBe('done');
  };
  return { service, inventory, id, onboard };
};
