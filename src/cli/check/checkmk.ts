import type { FleetCheck } from '../../../client/umpire.ts';
import { failureText } from '../failure.ts';
import type { Flags } from '../session.ts';
import { ServiceLogin } from '../sign-in/service-login.ts';
import { codeOf, inTime, plain, queryOf, sessionOfCheck, type Selection } from './plugin.ts';

/* Local checks, one line for each service: https://docs.checkmk.com/latest/en/localchecks.html */

type ClusterCheck = FleetCheck['items'][number];

/** It is always printed, so that Checkmk knows it before Umpire fails to answer. */
const OWN_SERVICE = 'Umpire';

/** Checkmk overlooks a service with a quote in its name, and removes most other signs. */
const asName = (text: string): string => text.replace(/[^\p{L}\p{M}\p{N}_.+@/-]+/gu, ' ').trim();

/** Of two services with one name, Checkmk would show only one. The oldest cluster keeps the name, whatever its state. */
const namesOf = (items: readonly ClusterCheck[]): ReadonlyMap<string, string> => {
  const oldestFirst = items.toSorted((a, b) => (a.clusterId < b.clusterId ? -1 : 1));
  const alike = Map.groupBy(oldestFirst, ({ customerName, clusterName }) =>
    asName(`${OWN_SERVICE} ${asName(customerName ?? '')}/${clusterName}`),
  );
  const names = new Map<string, string>();
  for (const [name, clusters] of alike)
    for (const [at, { clusterId }] of clusters.entries())
      names.set(clusterId, at === 0 ? name : `${name} ${clusterId}`);
  return names;
};

/** Checkmk would take an unknown value for 0. */
const metricsOf = ({ votes, lossesSurvived }: ClusterCheck): string =>
  Object.entries({ votes: votes.total, arbiter_votes: votes.qdevice, losses_survived: lossesSurvived.withArbiter })
    .flatMap(([name, value]) => (value === null ? [] : `umpire_${name}=${value}`))
    .join('|') || '-';

const linesOf = ({ others, items }: FleetCheck, login: ServiceLogin): string[] => {
  const names = namesOf(items);
  const text = (sentences: string): string => login.withLinks(plain(sentences));
  const lineOf = (item: ClusterCheck): string => {
    const details = item.next === null ? '' : `\\nWhat to do: ${text(item.next)}`;
    return `${codeOf(item.status)} "${names.get(item.clusterId)}" ${metricsOf(item)} ${text(item.summary)}${details}\n`;
  };
  return [`${codeOf(others.status)} "${OWN_SERVICE}" - ${text(others.summary)}\n`, ...items.map(lineOf)];
};

/** One line in another format would spoil the discovery of all local checks of the host. */
export const failureLine = (problem: string): string => `${codeOf('unknown')} "${OWN_SERVICE}" - ${plain(problem)}\n`;

/** Exits with 0, because the lines have the states. */
export const printLocalChecks = async (flags: Flags, timeoutMs: number, selection: Selection): Promise<void> => {
  const login = new ServiceLogin(flags.context);
  const ask = async (): Promise<string> => {
    const session = sessionOfCheck(login);
    return linesOf(await session.umpire.fleet.check(await queryOf(session, selection)), login).join('');
  };
  const failed = (thrown: unknown): string => login.withLinks(failureLine(failureText(thrown)));
  process.stdout.write(await inTime(timeoutMs, ask()).catch(failed));
};
