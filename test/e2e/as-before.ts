import { expect } from 'vitest';
import type { Lab } from '../lab/lab.ts';
import type { JobView } from './client.ts';
import { configsAt, differencesSince, packagesAt, stepsOf, treesAt, watched, type World } from './world.ts';

/** The entry point for a service that `undoneAt` can make fail. */
export const DYING_MAIN = new URL('./dying-service.ts', import.meta.url).pathname;

/** @param differencesThatCount selects among the changed files */
export type ExpectAsBefore = (differencesThatCount?: (all: string[]) => string[]) => Promise<void>;

/** Notes the files and packages of a cluster's nodes. @returns an assertion that only config_version has changed since */
export const remember = async (lab: Lab, cluster: string): Promise<ExpectAsBefore> => {
  const trees = await treesAt(lab, cluster);
  const configs = await configsAt(lab, cluster);
  const packages = await packagesAt(lab, cluster);
  return async (differencesThatCount = (all) => all) => {
    expect(differencesThatCount(await differencesSince(lab, cluster, trees))).toEqual([]);
    expect(await configsAt(lab, cluster)).toEqual(configs);
    expect(await packagesAt(lab, cluster)).toEqual(packages);
  };
};

export const expectDone = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');

/** Runs a job that has to succeed while every node of the cluster stays quorate. */
export const doneSafely = async (world: World, cluster: string, run: () => Promise<JobView>): Promise<JobView> => {
  const { result: job } = await watched(world, [cluster], run);
  expectDone(job);
  return job;
};

/**
 * Runs a job whose step fails after it has taken effect. The job has to be undone while every node stays quorate. That step goes on
 * failing until the service is restarted.
 */
export const undoneAt = async (world: World, cluster: string, step: string, run: () => Promise<JobView>) => {
  await world.service.restart({ FAIL_AT: `${step} *` });
  const { result: job } = await watched(world, [cluster], run);
  expect(job.state, stepsOf(job)).toBe('undone');
  expect(job.steps.find(({ finding }) => finding?.code === 'step_crashed')?.name, stepsOf(job)).toBe(step);
};

/** The job has tested the certificate of each node without a warning: accepted before, refused after. */
export const expectRefusalsProven = (job: JobView, nodes: number): void => {
  const proofs = job.steps.filter(({ name }) => name === 'prove-refusal');
  expect(proofs.map(({ state, finding }) => [state, finding])).toEqual(
    Array.from({ length: nodes }, () => ['done', null]),
  );
};

/** Off-boards a cluster, and asserts that nothing of its device is left on the nodes, the arbiter or in the records. */
export const offboardCleanly = async (world: World, cluster: string, id: string, options = {}): Promise<void> => {
  const { inventory, client, lab } = world;
  const { nodes } = lab.cluster(cluster);
  const certificates = async () =>
    (await client.get<{ items: { id: string; state: string }[] }>(`/v1/clusters/${id}/certificates`)).items;
  const installed = (await certificates()).filter(({ state }) => state === 'installed').map((one) => one.id);
  expectRefusalsProven(await doneSafely(world, cluster, () => inventory.offboard(id, options)), nodes.length);
  for (const node of nodes) {
    const { stdout } = await node.run('corosync-quorumtool -s', { allowFailure: true });
    expect(stdout).toMatch(/^Quorate: +Yes/m);
    // If systemd restarted a device without its section, it would be listed here for as long as corosync runs.
    expect(stdout).not.toMatch(/Qdevice/);
    expect((await node.run('ls /run/systemd/system', { allowFailure: true })).stdout).not.toMatch(/qdevice/);
  }
  expect(await client.get(`/v1/clusters/${id}`)).toMatchObject({ state: 'registered', device: null });
  const states = (await certificates()).filter((one) => installed.includes(one.id)).map(({ state }) => state);
  expect(states).toEqual(nodes.map(() => 'revoked'));
  const clients = 'for at in /run/*qnetd/*.sock /run/*qnetd/*/*.sock; do corosync-qnetd-tool -p $at -l; done; :';
  expect((await lab.arbiter.run(clients)).stdout).not.toContain(`Cluster "${cluster}"`);
};
