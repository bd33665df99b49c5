import type { Session } from '../platform/database/database.ts';
import { labelOf, subjectOf } from '../inventory/clusters/rules/node-subject.ts';
import type { Scope } from '../kernel/scope.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import type { Names } from './report-source.ts';
import type { ReportSourcesStore } from './report-sources.store.ts';

export const readNames = async (sources: ReportSourcesStore, session: Session, scope: Scope): Promise<Names> => {
  const clusters = namesOf(await readAll((after) => sources.clusters(session, scope, after)));
  const arbiters = namesOf(await sources.arbiters(session));
  const customers = namesOf(await readAll((after) => sources.customers(session, scope, after)));
  const ofNodes = await readAll((after) => sources.nodes(session, scope, after));
  const byCluster = Map.groupBy(ofNodes, ({ clusterId }) => clusterId);
  const nodes = new Map(ofNodes.map((node) => [node.id, labelOf(node, byCluster.get(node.clusterId) ?? [])]));
  const cluster = (id: string | null): string => (id === null ? '' : (clusters.get(id) ?? id));
  const arbiter = (id: string | null): string => (id === null ? '' : (arbiters.get(id) ?? id));
  return {
    cluster,
    arbiter,
    customer: (id) => (id === null ? '' : (customers.get(id) ?? id)),
    subject: ({ clusterId, arbiterId }) => (clusterId === null ? arbiter(arbiterId) : cluster(clusterId)),
    host: (id) => (id === null ? '' : (nodes.get(id) ?? arbiters.get(id) ?? '')),
    node: (clusterId, subject) => {
      const all = byCluster.get(clusterId) ?? [];
      return all.find((node) => subjectOf(node, all) === subject)?.name ?? subject;
    },
  };
};

/** Reads a list in pieces, so that it does not block the thread. */
export const readAll = async <T extends { readonly id: string }>(
  read: (after: string) => Promise<readonly T[]>,
): Promise<T[]> => {
  const yielder = new EventLoopYielder();
  const all: T[] = [];
  for (;;) {
    const piece = await read(all.at(-1)?.id ?? '');
    if (piece.length === 0) return all;
    all.push(...piece);
    await yielder.yieldIfDue();
  }
};

const namesOf = (rows: readonly { readonly id: string; readonly name: string }[]): ReadonlyMap<string, string> =>
  new Map(rows.map(({ id, name }) => [id, name]));
