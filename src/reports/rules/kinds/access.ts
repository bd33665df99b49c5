import type { CommandEvidence } from '../../../changes/rules/jobs/evidence.ts';
import type { SshLogin } from '../../../kernel/ssh-login.ts';
import { instant, type Instant, type Period } from '../../../kernel/time.ts';
import type { Body, ReportFrame, Table } from '../document.ts';
import { LISTED_ACCESS, UNLISTED_ACCESS, type Grant, type GrantKind } from '../grants.ts';
import { figuresOf, sortedByName, tableOf } from '../tables.ts';
import type { Words } from '../words/words.ts';
import { byTime, jobFields, type JobInReport } from './jobs.ts';
import type { Refusals } from './refusals.ts';

/** An API token, or a person who signed in through an identity provider. */
export interface TokenInReport {
  /** As in the audit log. */
  readonly id: string;
  readonly name: string;
  /** Empty for a person, whose groups decide at each sign-in. */
  readonly scopes: readonly string[];
  /** The customer of a token, null for the MSP's tokens; the identity provider of a person. */
  readonly owner: string | null;
  readonly createdAt: Instant | null;
  readonly expiresAt: Instant | null;
  readonly revokedAt: Instant | null;
  readonly lastUsedAt: Instant | null;
  /** Audit events that it caused in the period. */
  readonly actions: number;
  readonly addresses: readonly string[];
}

/** All commands that a job ran on a host with one login. */
export interface SessionInReport {
  readonly at: Instant;
  readonly host: string;
  /** null for old sessions, whose login was not recorded. */
  readonly login: Pick<SshLogin, 'user' | 'credential'> | null;
  readonly kind: string;
  readonly about: string;
  readonly commands: number;
  readonly failed: number;
  readonly lengthMs: number;
}

export interface GrantInReport extends Pick<Grant, 'name' | 'to' | 'lastUsedAt'> {
  readonly kind: GrantKind;
  /** null for a group, because settings have no history. */
  readonly from: Instant | null;
  readonly rights: string;
  /** null for the MSP. */
  readonly owner: string | null;
}

interface AccessData {
  readonly tokens: readonly TokenInReport[];
  readonly grants: readonly GrantInReport[];
  readonly refusals: Refusals;
  readonly jobs: readonly JobInReport[];
  readonly sessions: readonly SessionInReport[];
}

type Unlisted = keyof typeof UNLISTED_ACCESS;
type Frame = Pick<ReportFrame, 'customer'>;
const ADDRESSES_SHOWN = 5;

export const accessBody = (
  { tokens, grants, refusals, jobs, sessions }: AccessData,
  frame: Frame,
  words: Words,
): Body => {
  const figure = figuresOf(words.access.figures);
  const sum = (of: (session: SessionInReport) => number): number => sessions.reduce((all, one) => all + of(one), 0);
  const commands = sum((session) => session.commands);
  const failed = sum((session) => session.failed);
  return {
    summary: [
      figure('tokens', tokens.length),
      figure('actingTokens', tokens.filter(({ actions }) => actions > 0).length),
      figure('grants', grants.length),
      figure('refusals', refusals.total),
      figure('unlistedRefusals', refusals.unlisted),
      figure('jobs', jobs.length),
      figure('sessions', sessions.length),
      figure('hosts', new Set(sessions.map(({ host }) => host)).size),
      figure('commands', commands),
      figure('failed', failed),
    ],
    chart: null,
    tables: [
      tokensTable(tokens, words),
      grantsTable(grants, words),
      refusals.table(words),
      jobsTable(jobs, frame, words),
      sessionsTable(sessions, words),
    ],
    notes: [
      ...words.access.notes,
      ...(Object.keys(UNLISTED_ACCESS) as Unlisted[]).map((why) => words.access.unlisted[why]),
    ],
  };
};

const tokensTable = (tokens: readonly TokenInReport[], words: Words): Table => {
  const { tokens: title, tokensAbout: about, noTokens: empty, theMsp } = words.access;
  const rows = sortedByName(tokens, ({ name }) => [name]).sort((a, b) => b.actions - a.actions);
  return tableOf({ key: 'tokens', title, about, empty }, rows, words, (field) => [
    field('token', 'text', ({ name }) => name, { width: 24 }),
    field('scopes', 'text', ({ scopes }) => scopes.join(', '), { width: 14 }),
    field('owner', 'text', ({ owner }) => owner ?? theMsp, { width: 18 }),
    field('expiresAt', 'time', ({ expiresAt }) => expiresAt),
    field('lastUsedAt', 'time', ({ lastUsedAt }) => lastUsedAt),
    field('actions', 'count', ({ actions }) => actions, { width: 12 }),
    field('addresses', 'text', ({ addresses }) => shownAddresses(addresses), { width: 17 }),
    field('notBefore', 'time', ({ createdAt }) => createdAt),
    field('revokedAt', 'time', ({ revokedAt }) => revokedAt),
    field('tokenId', 'text', ({ id }) => id, { width: 21 }),
  ]);
};

const grantsTable = (grants: readonly GrantInReport[], words: Words): Table => {
  const { grants: title, grantsAbout: about, noGrants: empty, grantKinds, theMsp } = words.access;
  const sorted = sortedByName(grants, ({ owner, name }) => [owner ?? '', name]);
  const rows = Object.keys(LISTED_ACCESS).flatMap((kind) => sorted.filter((one) => one.kind === kind));
  return tableOf({ key: 'grants', title, about, empty }, rows, words, (field) => [
    field('kind', 'word', ({ kind }) => kind, { names: grantKinds, width: 15 }),
    field('name', 'text', ({ name }) => name, { width: 54 }),
    field('rights', 'text', ({ rights }) => rights, { width: 24 }),
    field('owner', 'text', ({ owner }) => owner ?? theMsp, { width: 16 }),
    field('notBefore', 'time', ({ from }) => from),
    field('notAfter', 'time', ({ to }) => to),
    field('lastUsedAt', 'time', ({ lastUsedAt }) => lastUsedAt),
  ]);
};

const shownAddresses = (addresses: readonly string[]): string => {
  const shown = addresses.slice(0, ADDRESSES_SHOWN).join(', ');
  return addresses.length > ADDRESSES_SHOWN ? `${shown}, …` : shown;
};

const jobsTable = (jobs: readonly JobInReport[], frame: Frame, words: Words): Table => {
  const { jobs: title, jobsAbout: about, noJobs: empty } = words.access;
  return tableOf({ key: 'jobs', title, about, empty }, jobs.toSorted(byTime), words, (field) => [
    ...jobFields(frame, words),
    field('askedBy', 'text', ({ askedBy }) => askedBy),
    field('address', 'text', ({ address }) => address),
    field('approvedBy', 'text', ({ approvedBy }) => approvedBy),
    field('state', 'word', ({ state }) => state, { names: words.jobStates }),
  ]);
};

const sessionsTable = (sessions: readonly SessionInReport[], words: Words): Table => {
  const { sessions: title, sessionsAbout: about, noSessions: empty } = words.access;
  return tableOf({ key: 'sessions', title, about, empty }, sessions.toSorted(byTime), words, (field) => [
    field('at', 'time', ({ at }) => at),
    field('host', 'text', ({ host }) => host),
    field('user', 'text', ({ login }) => login?.user ?? null, { width: 10 }),
    field('credential', 'text', ({ login }) => login?.credential ?? null, { width: 26 }),
    field('kind', 'word', ({ kind }) => kind, { names: words.jobKinds, width: 18 }),
    field('about', 'text', (session) => session.about),
    field('commands', 'count', ({ commands }) => commands, { width: 11 }),
    field('failed', 'count', ({ failed }) => failed),
    field('length', 'duration', ({ lengthMs }) => lengthMs),
  ]);
};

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
