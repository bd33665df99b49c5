import type { Action } from '../action.ts';
import { manualPathOf } from '../manual.ts';
import type { Circumstances } from './actions.ts';
import { AGENTS } from './agents.ts';
import { API } from './api.ts';
import { API_ACCESS } from './api-access.ts';
import { API_CONFLICTS } from './api-conflicts.ts';
import { ARBITER } from './arbiter.ts';
import { CAMPAIGNS } from './campaigns.ts';
import { CERTIFICATES } from './certificates.ts';
import { CHANGED_CLUSTER } from './changed-cluster.ts';
import { CONFORMANCE } from './conformance.ts';
import { COROSYNC_CONF } from './corosync-conf.ts';
import type { Declaration, Sentences } from './declaration.ts';
import { DEPARTURE } from './departure.ts';
import { DRAIN } from './drain.ts';
import { FAILOVER } from './failover.ts';
import { STANDBY_COPY } from './standby-copy.ts';
import { DEVICE_START } from './device-start.ts';
import { DEVICE_WAIT } from './device-wait.ts';
import { FLEET_FILE } from './fleet-file.ts';
import { FORCED_VOTES } from './forced-votes.ts';
import { GUESTS } from './guests.ts';
import { HOSTS } from './hosts.ts';
import { INCIDENTS } from './incidents.ts';
import { ISSUING } from './issuing.ts';
import { KEYS } from './keys.ts';
import { LINES } from './lines.ts';
import { NODE_COUNT } from './node-count.ts';
import { NODES } from './nodes.ts';
import { NOTIFICATIONS } from './notifications.ts';
import { OFFBOARDING } from './offboarding.ts';
import { ONBOARDINGS } from './onboardings.ts';
import { PERMITS } from './permits.ts';
import { REBOOT_LOCKS } from './reboot-locks.ts';
import { RECORDS } from './records.ts';
import { REDIRECTS } from './redirects.ts';
import { REPORTS } from './reports.ts';
import { RESTARTS } from './restarts.ts';
import { RESTRICTION } from './restriction.ts';
import { REVOCATION } from './revocation.ts';
import { SERVICE } from './service.ts';
import { SSH } from './ssh.ts';
import { STEPS } from './steps.ts';
import { TOOLS } from './tools.ts';
import { TUNNELS } from './tunnels.ts';
import { VOTE_ARBITER } from './vote-arbiter.ts';
import { VOTE_NODES } from './vote-nodes.ts';
import { VOTES } from './votes.ts';
import { WATCHDOGS } from './watchdogs.ts';

/** Every code of a finding or a refusal is declared once, in the file of its subject. */
export const SUBJECTS = {
  NODES,
  WATCHDOGS,
  GUESTS,
  CHANGED_CLUSTER,
  OFFBOARDING,
  DEPARTURE,
  ARBITER,
  FAILOVER,
  STANDBY_COPY,
  REDIRECTS,
  COROSYNC_CONF,
  NODE_COUNT,
  HOSTS,
  SSH,
  TUNNELS,
  RESTRICTION,
  PERMITS,
  RECORDS,
  ONBOARDINGS,
  FLEET_FILE,
  STEPS,
  CAMPAIGNS,
  CONFORMANCE,
  VOTES,
  VOTE_ARBITER,
  VOTE_NODES,
  FORCED_VOTES,
  DEVICE_START,
  DEVICE_WAIT,
  LINES,
  RESTARTS,
  REBOOT_LOCKS,
  DRAIN,
  TOOLS,
  CERTIFICATES,
  ISSUING,
  KEYS,
  REVOCATION,
  AGENTS,
  NOTIFICATIONS,
  REPORTS,
  API,
  API_ACCESS,
  API_CONFLICTS,
  INCIDENTS,
  SERVICE,
};

type CodesOf<Subject> = Subject extends unknown ? keyof Subject : never;
export type FindingCode = CodesOf<(typeof SUBJECTS)[keyof typeof SUBJECTS]>;

type Declared<Code, Subject = (typeof SUBJECTS)[keyof typeof SUBJECTS]> = Subject extends unknown
  ? Subject[Code & keyof Subject]
  : never;

type CodesWith<Sentence extends keyof Sentences> = {
  [Code in FindingCode]: Declared<Code> extends Record<Sentence, unknown> ? Code : never;
}[FindingCode];

/** The codes that the service can raise as a finding. */
export type WordedCode = CodesWith<'message'>;

/** The codes with which a request can be refused without a finding. */
export type RefusalCode = CodesWith<'refusal'>;

/** What the sentence of a code takes after its subject: its parameters, or nothing. */
export type ParamsOf<Code extends WordedCode> =
  Declared<Code> extends { message: (subject: string, ...params: infer Rest) => string } ? Rest : never;

/** What the sentence of a refusal takes: its values, or nothing. */
export type ValuesOf<Code extends RefusalCode> =
  Declared<Code> extends { refusal: (...values: infer Values) => string } ? Values : never;

const DECLARATIONS: ReadonlyMap<string, Declaration> = new Map(
  Object.values(SUBJECTS).flatMap((subject) => Object.entries<Declaration>(subject)),
);

export const FINDING_CODES: readonly string[] = [...DECLARATIONS.keys()];

export const isFindingCode = (code: string): code is FindingCode => DECLARATIONS.has(code);

export const messageFor = (code: WordedCode, subject: string, params: object): string =>
  DECLARATIONS.get(code)?.message?.(subject, params as never) ?? '';

export const refusalFor = (code: RefusalCode, values?: unknown): string =>
  DECLARATIONS.get(code)?.refusal?.(values as never) ?? '';

/** null for a code that no script may refuse with. */
export const scriptMessageFor = (code: FindingCode, host: string, said: string): string | null =>
  DECLARATIONS.get(code)?.script?.(host, said) ?? null;

/** What to do about a finding or a refusal. null only for a code that an older version stored. */
export const remedyFor = (code: string): string | null => {
  const declaration = DECLARATIONS.get(code);
  if (!declaration) return null;
  const pages = declaration.see?.map(manualPathOf);
  return pages ? `${declaration.remedy} See ${pages.join(' and ')}.` : declaration.remedy;
};

export const actionFor = (code: string, circumstances: Circumstances): Action | null =>
  DECLARATIONS.get(code)?.action?.(circumstances) ?? null;
