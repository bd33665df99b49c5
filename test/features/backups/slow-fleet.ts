import { setTimeout as sleep } from 'node:timers/promises';
import { vi } from 'vitest';
import { AdoptRevocations } from '../../../src/backups/adopt-revocations.ts';
import { SCRIPTS } from '../../../src/corosync/scripts.ts';
import { ArbitersStore } from '../../../src/inventory/arbiters/arbiters.store.ts';
import type { HostAddress } from '../../../src/kernel/names.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { report, told } from '../../unit/corosync/facts/frames.ts';
import { created, type JobsApp } from '../changes/jobs-app.ts';
import { addressOf, ARBITER_ADDRESS, CLUSTER_NAME } from '../fake-cluster.ts';

const ADDRESS = '192.0.2.250';
const KEY = `SHA256:${'B'.repeat(42)}A`;

/** Gives each of these customers a cluster and a qnetd on one further arbiter. */
export const addCustomers = async (app: JobsApp, count: number): Promise<void> => {
  const access = { credentialId: app.credentialId, hostKeyFingerprint: KEY };
  const arbiterId = await created(app.admin, '/v1/arbiters', { name: 'south', address: ADDRESS, ...access });
  for (let number = 0; number < count; number++) {
    const customerId = await app.customer(`Customer ${number}`);
    const nodes = [1, 2].map((node) => ({ address: `node-${node}.site-${number}.example`, ...access }));
    await created(app.admin, '/v1/clusters', { customerId, arbiterId, name: CLUSTER_NAME, kind: 'corosync', nodes });
  }
  const store = app.umpire.app.get(ArbitersStore, { strict: false });
  const instances = await store.instancesOf(app.database.read, EVERYTHING, arbiterId);
  for (const instance of instances)
    await app.database.write((tx) => store.updateInstance(tx, { ...instance, state: 'prepared' }));
  const listed = instances.map(({ id, port }) => `${port} link nssdb.umpire-${id}\n`).join('');
  app.hosts.before('look-traces.sh', ({ args }) => told(report({ instances: told(listed) }, args[0])));
  app.hosts.before(SCRIPTS.lookRevocations.name, () => told(''));
  // These qnetds have no CA, whose list would be asked for.
  vi.spyOn(app.umpire.app.get(AdoptRevocations), 'run').mockImplementation(async (host) => {
    await host.wait(SCRIPTS.lookRevocations, [], 60_000);
    return [];
  });
};

/** What the hosts of `addCustomers` were asked. */
export interface Traffic {
  arbiterLogins: number;
  /** The most that ran at once: on the nodes, on one login, and of each script on the arbiter. */
  readonly most: Map<string, number>;
}

/** Lets the hosts of `addCustomers` answer like those of the fake cluster, but slowly. */
export const answerSlowly = (app: JobsApp, costs: { loginMs: number; commandMs: number }): Traffic => {
  const traffic: Traffic = { arbiterLogins: 0, most: new Map() };
  const running = new Map<string, number>();
  const count = (name: string, change: number): void => {
    running.set(name, (running.get(name) ?? 0) + change);
    traffic.most.set(name, Math.max(traffic.most.get(name) ?? 0, running.get(name) ?? 0));
  };
  app.ssh.answer = async (target, options) => {
    const isArbiter = target.address === ADDRESS;
    if (isArbiter) traffic.arbiterLogins += 1;
    const address = (isArbiter || target.address === ARBITER_ADDRESS ? ARBITER_ADDRESS : addressOf(1)) as HostAddress;
    await sleep(costs.loginMs);
    const login = await app.hosts.connect({ ...target, address }, options);
    const run = login.script.bind(login);
    let commands = 0;
    login.script = async (script, args, limits) => {
      const name = isArbiter ? script.name : 'nodes';
      traffic.most.set('login', Math.max(traffic.most.get('login') ?? 0, ++commands));
      count(name, 1);
      await sleep(costs.commandMs);
      count(name, -1);
      commands -= 1;
      return run(script, args, limits);
    };
    return login;
  };
  return traffic;
};
