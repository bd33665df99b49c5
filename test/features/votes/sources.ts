import { expect } from 'vitest';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { ProcessReadings } from '../../../src/votes/evaluate/process-readings.ts';
import { rawOf } from '../../../src/votes/store/raw-reading.ts';
import { SharedTimes } from '../../../src/votes/store/shared-times/shared-times.ts';
import type { NewReading } from '../../../src/votes/store/source.ts';
import { InstanceStateRow, Reading, VoteStateRow } from '../../../src/votes/store/vote.entity.ts';
import type { Start } from '../each-database.ts';
import { told } from '../fake-cluster.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import type { Table } from '../../../src/platform/database/table.ts';

export type Outputs = Record<string, string>;

export const codesOf = (row: { findings: readonly { code: string }[] } | null): string[] =>
  row?.findings.map(({ code }) => code) ?? [];

const exitOf = (text: string) => (text === DOWN ? { exitCode: 3, stdout: '', stderr: DOWN } : {});
export const DOWN =
  "corosync-qnetd-tool: Can't connect to qnetd socket (is QNetd running?): No such file or directory\n";

/** The output of a node without the vote, for example while qnetd is down. */
export const withoutTheVote = ({ quorum = '', ...outputs }: Outputs): Outputs => ({
  ...outputs,
  quorum: quorum
    .replaceAll(' A,V,NMW', 'A,NV,NMW')
    .replace(/^( +0 +)1( +Qdevice)$/m, '$10$2 (votes 1)')
    .replace(/(Total votes: +)3/, '$12'),
});

/**
 * Gives access to the stored state of a service's only cluster, and feeds it readings.
 * @param app returns the service; called on each use
 */
export const sourcesOf = (app: () => JobsApp) => {
  const rows = <T extends object>(entity: Table<T>): Promise<T[]> => app().database.read.manager.find(entity);

  /** The newest reading of each source, as a template for the next. */
  const newest = async (): Promise<{ arbiter: Reading; nodes: Reading[] }> => {
    const all = (await rows(Reading)).toSorted((a, b) => b.at - a.at || (a.id < b.id ? 1 : -1));
    const arbiter = all.find(({ source }) => source === 'arbiter') ?? expect.fail('the arbiter said nothing');
    const nodeIds = [...new Set(all.flatMap(({ nodeId }) => nodeId ?? []))].toSorted();
    return { arbiter, nodes: nodeIds.map((id) => all.find(({ nodeId }) => nodeId === id) ?? expect.fail()) };
  };

  const sourceOf = async ({ instanceId, nodeId }: Reading): Promise<NewReading['source']> => {
    const { arbiterId, clusterId, customerId } = app();
    if (nodeId === null) return { kind: 'arbiter', instanceId: instanceId ?? '', arbiterId };
    const node = (await rows(Node)).find(({ id }) => id === nodeId);
    return { kind: 'node', nodeId, clusterId, customerId, address: node?.address ?? '' };
  };

  /**
   * A new reading of a source: a copy of an earlier one with some outputs replaced.
   * @param then the earlier reading; by default the latest
   */
  const saying = async (
    which: 'arbiter' | number,
    other: (outputs: Outputs) => Outputs = (same) => same,
    then?: { readonly arbiter: Reading; readonly nodes: readonly Reading[] },
  ): Promise<NewReading> => {
    const { arbiter, nodes } = then ?? (await newest());
    const reading = which === 'arbiter' ? arbiter : (nodes[which - 1] ?? expect.fail('no such node'));
    const raw = rawOf(reading.raw);
    if (!('tools' in raw)) throw new Error('it was not reached');
    const outputs = Object.fromEntries(Object.entries(raw.tools).map(([name, { stdout }]) => [name, stdout]));
    const said = Object.entries(other(outputs)).map(([name, text]) => [name, { ...told(text), ...exitOf(text) }]);
    return { source: await sourceOf(reading), at: app().clock.now(), raw: { tools: Object.fromEntries(said) } };
  };

  return {
    rows,
    newest,
    saying,
    state: async (): Promise<VoteStateRow | null> => (await rows(VoteStateRow))[0] ?? null,
    instance: async (): Promise<InstanceStateRow | null> => (await rows(InstanceStateRow))[0] ?? null,
    keep: (...readings: readonly NewReading[]) =>
      app().umpire.app.get(ProcessReadings, { strict: false }).run(readings),
    /** Stores the times and counts that are only in memory. */
    release: () => app().umpire.app.get(SharedTimes, { strict: false }).releaseAll(),
    sweep: () => app().tick('expire-views'),
  };
};

/** A service with a healthy, onboarded cluster, whose hosts were read once after the job. */
export const startWellApp = async (start?: Start): Promise<JobsApp> => {
  const app = await startJobsApp({
    app: { config: { cadence: { arbiterEveryMs: 300_000, nodesEveryMs: 3_600_000 } } },
    ...(start ? { start } : {}),
  });
  await app.ended(await app.onboard());
  await app.tick('read-after-job');
  expect(await sourcesOf(() => app).state()).toMatchObject({ state: 'ok' });
  return app;
};
