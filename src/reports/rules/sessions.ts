import type { CommandEvidence } from '../../changes/rules/jobs/evidence.ts';
import { instant, type Period } from '../../kernel/time.ts';
import type { SessionInReport } from './kinds/access.ts';

type SessionOnHost = Omit<SessionInReport, 'kind' | 'about'>;

const sessionOf = (commands: readonly CommandEvidence[]): SessionOnHost[] => {
  const [first] = commands;
  if (!first) return [];
  const begun = Math.min(...commands.map(({ startedAt }) => startedAt));
  const ended = Math.max(...commands.map(({ startedAt, durationMs }) => startedAt + durationMs));
  const failed = commands.filter(({ failure, exitCode }) => failure !== null || exitCode !== 0).length;
  const { host, login } = first;
  return [{ host, login, at: instant(begun), lengthMs: Math.max(0, ended - begun), commands: commands.length, failed }];
};

/** The commands of a job in the period, summed up by host and login. */
export const sessionsIn = (commands: readonly CommandEvidence[], { from, to }: Period): SessionOnHost[] => {
  const inPeriod = commands.filter(({ startedAt }) => from <= startedAt && startedAt < to);
  const groups = Map.groupBy(inPeriod, ({ host, login }) => `${host} ${JSON.stringify(login)}`);
  return [...groups.keys()].toSorted().flatMap((key) => sessionOf(groups.get(key) ?? []));
};
