import { mayDo } from '../access/rules/permission.ts';
import { versionTag } from '../kernel/expected-version.ts';
import { nameKey } from '../kernel/folded.ts';
import { reasonFor } from '../kernel/own-words.ts';
import type { TokenScope } from '../kernel/token-scopes.ts';
import { newSchedule } from '../renewal/rotation-schedules.schema.ts';
import { formatFor } from '../reports/archive/check-request.ts';
import { newReportSchedule, presentReportSchedule } from '../reports/report-schedules.schema.ts';
import type { Comparison } from './comparison.ts';
import type { Fleet } from './fleet-file.schema.ts';

/*
 * A schedule has no name, and cannot be changed. If a changed one were only added, certificates would still be renewed in the old hours,
 * and customers would get each report twice. So the schedules that a file has for one subject replace those that are stored for it.
 */

interface Schedule {
  readonly subject: string;
  /** Everything that the schedule does, in words. */
  readonly text: string;
}

interface StoredSchedule extends Schedule {
  readonly id: string;
  readonly remove: () => Promise<void>;
}

class Schedules {
  private readonly stored: ReadonlyMap<string, StoredSchedule[]>;
  private readonly known: Set<string>;
  private readonly listed = new Map<string, { what: string; entry: string; texts: Set<string> }>();
  private readonly twins = new Map<string, { entry: string; text: string; isNew: boolean }>();

  constructor(
    private readonly fleet: Comparison,
    private readonly needs: TokenScope,
    stored: readonly StoredSchedule[],
  ) {
    this.stored = Map.groupBy(stored, ({ subject }) => subject);
    this.known = new Set(stored.map(({ subject, text }) => `${subject} ${text}`));
  }

  /**
   * Notes a schedule of the file.
   * @param sameBy what makes two schedules of one subject the same for their use case, which then refuses the second
   * @returns whether it must be added
   */
  list(what: string, { subject, text }: Schedule, sameBy: string): boolean {
    const { entry } = this.fleet;
    this.listed.getOrInsert(subject, { what, entry, texts: new Set() }).texts.add(text);
    const isNew = this.known.size < this.known.add(`${subject} ${text}`).size;
    const first = this.twins.getOrInsert(`${subject} ${sameBy}`, { entry, text, isNew });
    // Twins that are stored already stay.
    if (first.text !== text && (first.isNew || isNew))
      throw this.fleet.refusal(`Both set the same ${what}. Keep one of them.`, first.entry);
    return isNew;
  }

  /** Call it after the whole file was compared. */
  replacedIds(subject: string): string[] {
    return this.replacedOf(subject).map(({ id }) => id);
  }

  /** The stored schedules of this subject that the file does not have. */
  private replacedOf(subject: string): StoredSchedule[] {
    return (this.stored.get(subject) ?? []).filter(({ text }) => !this.listed.get(subject)?.texts.has(text));
  }

  /** After the new ones are added, because a subject without a schedule may be renewed at any time. */
  removeReplaced(): void {
    for (const [subject, { what, entry }] of this.listed)
      for (const { text, remove } of this.replacedOf(subject)) {
        const details = `no longer ${text}`;
        this.fleet.changes.push({ action: 'change', what, details, entry, needs: this.needs, apply: remove });
      }
  }
}

const hoursOf = (one: { cron: string; timeZone: string; durationMinutes: number }): string =>
  `at ${one.cron.trim()} in ${one.timeZone} for ${one.durationMinutes} minutes`;

const rotationText = (one: Parameters<typeof hoursOf>[0], reason: string): string =>
  `${hoursOf(one)} (${reason.normalize()})`;

export const compareRotationSchedules = (fleet: Comparison, { rotationSchedules }: Fleet): void => {
  const { caller, use } = fleet;
  const stored = fleet.state.rows.rotationSchedules.map((one) => ({
    id: one.id,
    subject: one.clusterId ?? one.arbiterId ?? one.customerId ?? '',
    text: rotationText(one, reasonFor(caller.scope, one)),
    remove: () => use.rotationSchedules.delete(caller, one.id, versionTag(one.version)),
  }));
  const schedules = new Schedules(fleet, 'operate', stored);
  fleet.each('rotationSchedules', rotationSchedules, ({ customer, cluster, arbiter, ...hours }) => {
    const { field, record } = fleet.subject({ customer, cluster, arbiter });
    const what = `rotation schedule of ${cluster ?? arbiter ?? customer ?? 'everything'}`;
    const subject = record?.id ?? '';
    const text = rotationText(hours, hours.reason);
    if (!schedules.list(what, { subject, text }, nameKey(hoursOf(hours)))) return;
    fleet.add(`${what} ${text}`, {
      needs: 'operate',
      schema: newSchedule,
      body: () => ({ [field]: record?.id, ...hours }),
      check: (body) => use.rotationSchedules.requireOpening(body),
      send: (body) => use.rotationSchedules.create(caller, body, schedules.replacedIds(subject)),
    });
  });
  schedules.removeReplaced();
};

type Report = Record<'kind' | 'covers' | 'cron' | 'timeZone' | 'format' | 'language', string> & {
  readonly frameworks: readonly string[];
  readonly deliver: readonly string[];
  readonly forEachCustomer: boolean;
  readonly provider?: string | null;
};

const subjectOf = (customerId: string | null, { kind, covers, forEachCustomer }: Report): string =>
  `${customerId} ${kind} ${covers} ${forEachCustomer}`;

const reportText = ({ cron, timeZone, format, language, frameworks, deliver, provider }: Report): string =>
  [`at ${cron.trim()} in ${timeZone}`, format, language, ...frameworks.toSorted(), ...deliver.toSorted(), provider]
    .filter(Boolean)
    .join(', ');

export const compareReportSchedules = (fleet: Comparison, { reportSchedules }: Fleet): void => {
  const { caller, use } = fleet;
  const isProvider = caller.scope.kind === 'all';
  const providers = new Map<string, string | undefined>();
  const stored = fleet.state.rows.reportSchedules.map((row) => {
    const one = { ...presentReportSchedule(row), provider: isProvider ? (row.provider ?? undefined) : undefined };
    const subject = subjectOf(one.customerId, one);
    // An entry without a provider keeps the stored one, which all reports give.
    for (const key of [subject, `${subject} ${reportText({ ...one, provider: null })}`])
      providers.set(key, one.provider);
    return {
      id: one.id,
      subject,
      text: reportText(one),
      remove: () => use.reportSchedules.delete(caller, one.id, versionTag(one.version)),
    };
  });
  const schedules = new Schedules(fleet, 'report', stored);
  fleet.each('reportSchedules', reportSchedules, ({ customer, ...given }) => {
    if (!mayDo(caller.scopes, 'report')) throw fleet.refusal('Report schedules need a token with the scope report.');
    const owner = fleet.owner(customer);
    const whose = customer ?? (given.forEachCustomer ? 'each customer' : 'all customers');
    const what = `schedule of the report ${given.kind} of ${whose} for each ${given.covers}`;
    const format = given.format ?? formatFor(caller, given);
    const wanted = { ...fleet.parsed(what, newReportSchedule, given), cron: given.cron, format };
    const subject = subjectOf(owner?.id ?? null, wanted);
    const same = `${subject} ${reportText(wanted)}`;
    wanted.provider ??= providers.get(providers.has(same) ? same : subject);
    if (!schedules.list(what, { subject, text: reportText(wanted) }, `${format} ${wanted.language}`)) return;
    fleet.add(`${what} ${reportText(wanted)}`, {
      needs: 'report',
      schema: newReportSchedule,
      body: () => ({ ...wanted, customerId: owner?.id }),
      check: (body) => use.reportSchedules.check(caller, body),
      send: (body) => use.reportSchedules.create(caller, body, schedules.replacedIds(subject)),
    });
  });
  schedules.removeReplaced();
};
