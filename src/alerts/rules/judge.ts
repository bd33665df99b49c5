import { instant, MINUTE_MS, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { findingsKey } from '../../kernel/finding.ts';
import { countsFor, coversAt, excusing, type MaintenanceWindow } from '../../inventory/maintenance/rules/window.ts';
import { isDark, isWithoutQuorum, lacksNode } from '../../votes/rules/split-brain.ts';
import { ruleIs, type AlertSeverity } from './rule.ts';
import type { RuleInForce } from './settings.ts';
import type { Symptom } from './symptom.ts';

/** The problem has not lasted long enough for an alert. */
interface Pending {
  readonly kind: 'pending';
  readonly since: Instant;
}

interface Open {
  readonly kind: 'open';
  readonly since: Instant;
  /** Since when everything is healthy again; null while it is not. */
  readonly clearedAt: Instant | null;
  /** null from the end of the problem, or from when it needs confirmation, until it is seen again. */
  readonly lastingSince: Instant | null;
  readonly recurrences: number;
  /** What the alert says now, what the last notice said, and when that was sent. */
  readonly essence: string;
  readonly told: string;
  readonly toldAt: Instant;
  readonly mutedUntil?: Instant | null;
}

/** What the database has on one rule and one subject. */
export type OnRecord = Pending | Open;

export interface AlertUpdate extends Pick<Open, 'clearedAt' | 'lastingSince' | 'recurrences' | 'essence'> {
  readonly kind: 'update';
  /** Whether the symptom's summary, findings and details replace the old ones. */
  readonly rewrite: boolean;
  readonly notify: boolean;
}

/** `gone`: the subject is no longer monitored. `disabled`: the rule was disabled. */
export type Resolution = 'healthy' | 'disabled' | 'gone';

/** Opening and resolving always send a notice, an update only with `notify`. */
export type AlertChange =
  | { readonly kind: 'wait'; readonly since: Instant }
  | { readonly kind: 'forget' }
  | { readonly kind: 'open'; readonly since: Instant; readonly essence: string }
  | AlertUpdate
  | {
      readonly kind: 'resolve';
      readonly because: Resolution;
      /** When a new problem began that maintenance suppresses. It is pending from then on. */
      readonly waitsSince?: Instant;
    };

export interface Judgement {
  readonly change: AlertChange | null;
  /** When the outcome can change without new data; null for never. */
  readonly next: Instant | null;
}

export interface Circumstances {
  readonly rule: RuleInForce;
  /** The maintenance windows that cover the subject. */
  readonly windows: readonly MaintenanceWindow[];
  readonly now: Instant;
}

/** The shortest time between notices about one alert, so that a flapping one does not cause a flood. */
export const UPDATE_EVERY_MS = 5 * MINUTE_MS;
/** How often to check suppressed problems, because a maintenance window or a mute can end early. */
export const SUPPRESSED_CHECK_MS = MINUTE_MS;

const NOTHING: Judgement = { change: null, next: null };
const just = (change: AlertChange): Judgement => ({ change, next: null });

/** Changes when recipients should get an update. */
export const essenceOf = ({ summary, findings }: Symptom, severity: AlertSeverity, recurrences: number): string =>
  JSON.stringify([severity, recurrences, summary, findingsKey(findings)]);

/**
 * Opens an alert when the problem has lasted long enough without a break, and resolves it when everything has been healthy long
 * enough. An unclear verdict does neither, except for a problem that was over before maintenance.
 * Idempotent: applied to its own result, it changes nothing.
 * @param symptom null when the subject is no longer monitored
 */
export const judgeAlert = (
  symptom: Symptom | null,
  record: OnRecord | null,
  circumstances: Circumstances,
): Judgement => {
  if (symptom === null) return ended(record, 'gone');
  if (!circumstances.rule.enabled) return ended(record, 'disabled');
  return record?.kind === 'open'
    ? judgeOpen(symptom, record, circumstances)
    : judgeWaiting(symptom, record, circumstances);
};

const ended = (record: OnRecord | null, because: Resolution): Judgement => {
  if (record === null) return NOTHING;
  return just(record.kind === 'pending' ? { kind: 'forget' } : { kind: 'resolve', because });
};

const startOf = ({ since }: Symptom, now: Instant): Instant => instant(Math.min(since, now));

/** An unclear verdict does not restart the delay, because nothing shows that the problem was over. */
const judgeWaiting = (symptom: Symptom, pending: Pending | null, circumstances: Circumstances): Judgement => {
  if (symptom.verdict === 'fine' || symptom.restartsDelay) return pending ? just({ kind: 'forget' }) : NOTHING;
  if (symptom.verdict === 'unclear') return NOTHING;
  const { rule, now } = circumstances;
  const since = pending?.since ?? startOf(symptom, now);
  const { afterSeconds = rule.afterSeconds } = rule.source === 'default' ? symptom : rule;
  const dueAt = plus(since, afterSeconds * SECOND_MS);
  const wait: AlertChange | null = pending ? null : { kind: 'wait', since };
  if (now < dueAt) return { change: wait, next: dueAt };
  const suppressed = suppressedUntil(symptom, since, circumstances);
  if (suppressed !== null) return { change: wait, next: suppressed };
  return just({ kind: 'open', since, essence: essenceOf(symptom, rule.severity, 0) });
};

const judgeOpen = (symptom: Symptom, open: Open, circumstances: Circumstances): Judgement => {
  if (symptom.verdict === 'fine')
    return ruleIs(symptom.rule, 'endedByPerson') ? NOTHING : whileFine(open, circumstances);
  const goOn = symptom.verdict === 'bad' ? whileBad : whileUnclear;
  return endedByMaintenance(symptom, open, circumstances) ?? goOn(symptom, open, circumstances);
};

/**
 * What a window excuses is a new problem, and no return of the one that was over. Beside a lost quorum, nothing ends as healthy.
 * @returns null if the alert goes on
 */
const endedByMaintenance = (symptom: Symptom, { clearedAt }: Open, circumstances: Circumstances): Judgement | null => {
  const since = startOf(symptom, circumstances.now);
  const windows = excusing(circumstances.windows, { isStop: isWithoutQuorum(symptom), isNodeAway: false });
  if (clearedAt === null || suppressedUntil(symptom, since, { ...circumstances, windows }) === null) return null;
  const { change, next } = judgeWaiting(symptom, null, circumstances);
  return { change: { kind: 'resolve', because: 'healthy', ...(change && { waitsSince: since }) }, next };
};

/** Recipients get no notice: whatever made the verdict unclear has an alert of its own. */
const whileUnclear = (symptom: Symptom, open: Open, { rule }: Circumstances): Judgement => {
  const essence = symptom.hasFigures ? essenceOf(symptom, rule.severity, open.recurrences) : open.essence;
  const rewrite = essence !== open.essence;
  const lastingSince = symptom.needsConfirmation ? null : open.lastingSince;
  const hasChanged = rewrite || open.clearedAt !== null || lastingSince !== open.lastingSince;
  return hasChanged ? just(keep(open, { clearedAt: null, lastingSince, essence, rewrite })) : NOTHING;
};

const whileFine = (open: Open, { rule, now }: Circumstances): Judgement => {
  const clearedAt = open.clearedAt ?? now;
  const dueAt = plus(clearedAt, rule.resolveAfterSeconds * SECOND_MS);
  if (now >= dueAt) return just({ kind: 'resolve', because: 'healthy' });
  return { change: open.clearedAt === null ? keep(open, { clearedAt, lastingSince: null }) : null, next: dueAt };
};

/** These are found only seconds after the alert has opened, and have the command that ends it. */
const LATE_CAUSES = ['firewall_drops_node'];

const revealsCause = ({ findings }: Symptom, { told }: Open): boolean =>
  findings.some(({ code }) => LATE_CAUSES.includes(code) && !told.includes(code));

/** A problem that returns or changes keeps its alert; recipients get updates from time to time. */
const whileBad = (symptom: Symptom, open: Open, circumstances: Circumstances): Judgement => {
  const { rule, now } = circumstances;
  const recurrences = open.recurrences + (open.clearedAt === null ? 0 : 1);
  const essence = essenceOf(symptom, rule.severity, recurrences);
  const isNews = essence !== open.told;
  const mayNotifyAt = revealsCause(symptom, open) ? now : plus(open.toldAt, UPDATE_EVERY_MS);
  const isMuted = now < (open.mutedUntil ?? now);
  const quietUntil = isMuted ? plus(now, SUPPRESSED_CHECK_MS) : suppressedUntil(symptom, open.since, circumstances);
  const notBefore = now < mayNotifyAt ? mayNotifyAt : quietUntil;
  const notify = isNews && notBefore === null;
  const hasChanged = essence !== open.essence || open.lastingSince === null || notify;
  const lastingSince = open.lastingSince ?? now;
  const update = keep(open, { clearedAt: null, lastingSince, recurrences, essence, rewrite: true, notify });
  return { change: hasChanged ? update : null, next: isNews ? notBefore : null };
};

const keep = ({ clearedAt, lastingSince, recurrences, essence }: Open, change: Partial<AlertUpdate>): AlertUpdate => ({
  kind: 'update',
  clearedAt,
  lastingSince,
  recurrences,
  essence,
  rewrite: false,
  notify: false,
  ...change,
});

/** When to check again a problem that maintenance suppresses; null if no window was planned before the problem began. */
const suppressedUntil = (symptom: Symptom, since: Instant, { rule, windows, now }: Circumstances): Instant | null => {
  const isStop = ruleIs(symptom.rule, 'aboutStop') || isDark(symptom);
  const suppressing = excusing(windows, { isStop, isNodeAway: lacksNode(symptom) }).filter(
    (window) => countsFor(window, since) && coversAt(window, now),
  );
  if (!rule.quietInMaintenance || suppressing.length === 0) return null;
  return instant(Math.min(Math.max(...suppressing.map(({ to }) => to)), plus(now, SUPPRESSED_CHECK_MS)));
};
