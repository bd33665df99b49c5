import type { SshLogin } from '../../../kernel/ssh-login.ts';
import type { Instant } from '../../../kernel/time.ts';
import type { Body, ReportFrame, Table } from '../document.ts';
import { figuresOf, sortedByName, tableOf } from '../tables.ts';
import type { Words } from '../words/words.ts';
import { byTime, jobFields, type JobInReport } from './jobs.ts';

/** An API token, or a person who signed in through an identity provider. */
export interface TokenInReport {
  readonly name: string;
  /** Empty for a person, whose groups decide at each sign-in. */
  readonly scopes: readonly string[];
  /** The customer of a token, null for the MSP's tokens; the identity provider of a person. */
  readonly owner: string | null;
  readonly expiresAt: Instant | null;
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

export interface AccessData {
  readonly tokens: readonly TokenInReport[];
  readonly jobs: readonly JobInReport[];
  readonly sessions: readonly SessionInReport[];
}

type Frame = Pick<ReportFrame, 'customer'>;
const ADDRESSES_SHOWN = 5;

export const accessBody = ({ tokens, jobs, sessions }: AccessData, frame: Frame, words: Words): Body => {
  const figure = figuresOf(words.access.figures);
  const sum = (of: (session: SessionInReport) => number): number => sessions.reduce((all, one) => all + of(one), 0);
  const commands = sum((session) => session.commands);
  const failed = sum((session) => session.failed);
  return {
    summary: [
      figure('tokens', tokens.length),
      figure('actingTokens', tokens.filter(({ actions }) => actions > 0).length),
      figure('jobs', jobs.length),
      figure('sessions', sessions.length),
      figure('hosts', new Set(sessions.map(({ host }) => host)).size),
      figure('commands', commands),
      figure('failed', failed),
    ],
    chart: null,
    tables: [tokensTable(tokens, words), jobsTable(jobs, frame, words), sessionsTable(sessions, words)],
    notes: words.access.notes,
  };
};

const tokensTable = (tokens: readonly TokenInReport[], words: Words): Table => {
  const { tokens: title, tokensAbout: about, noTokens: empty, theMsp } = words.access;
  const rows = sortedByName(tokens, ({ name }) => [name]).sort((a, b) => b.actions - a.actions);
  return tableOf({ key: 'tokens', title, about, empty }, rows, words, (field) => [
    field('token', 'text', ({ name }) => name, { width: 24 }),
    field('scopes', 'text', ({ scopes }) => scopes.join(', '), { width: 14 }),
    field('owner', 'text', ({ owner }) => owner ?? theMsp),
    field('expiresAt', 'time', ({ expiresAt }) => expiresAt),
    field('lastUsedAt', 'time', ({ lastUsedAt }) => lastUsedAt),
    field('actions', 'count', ({ actions }) => actions, { width: 12 }),
    field('addresses', 'text', ({ addresses }) => shownAddresses(addresses)),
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
