import { mayDo } from '../access/rules/permission.ts';
import { settingsOf } from '../alerts/rules/settings.ts';
import { tagsFor } from '../inventory/clusters/rules/tags.ts';
import type { Subject as StoredSubject } from '../inventory/maintenance/find-subject.ts';
import type { Caller } from '../kernel/caller.ts';
import { reasonFor } from '../kernel/own-words.ts';
import { iso } from '../kernel/time.ts';
import { presentReportSchedule } from '../reports/report-schedules.schema.ts';
import type { NamedInFile } from './fleet-file.schema.ts';
import type { ByName, FleetState, Named, StoredHost } from './fleet-state.ts';

const ALPHABET = new Intl.Collator('en');

const sorted = <Thing>(things: readonly Thing[], keyOf: (thing: Thing) => string): Thing[] =>
  things.toSorted((a, b) => ALPHABET.compare(keyOf(a), keyOf(b)));

const byName = <Thing extends Named>(things: readonly Thing[]): Thing[] => sorted(things, ({ name }) => name);

const unlessEmpty = <Thing>(things: readonly Thing[]) => (things.length > 0 ? things : undefined);

/** The beginning of a record's entry. */
const named = <Thing extends Named>(records: ByName<Thing>, thing: Thing) => ({
  name: thing.name,
  id: records.hasNamesake(thing) ? thing.id : undefined,
});

/* How an entry refers to another record: by its name, if that means no other. */

const customerName = ({ customers }: FleetState, id: string | null): string | undefined => {
  const customer = customers.withId(id);
  if (!customer) return id ?? undefined;
  return [customer.name, ...customer.refs].find((name) => customers.called(null, name).length === 1) ?? customer.id;
};

const arbiterName = ({ arbiters }: FleetState, id: string | null): string | undefined => {
  const arbiter = arbiters.withId(id);
  return arbiter && !arbiters.hasNamesake(arbiter) ? arbiter.name : (id ?? undefined);
};

const subjectOf = (state: FleetState, { customerId, clusterId, arbiterId }: StoredSubject): NamedInFile => {
  const customer = customerName(state, customerId);
  if (clusterId === null) return { customer, arbiter: arbiterName(state, arbiterId) };
  const cluster = state.clusters.withId(clusterId);
  return { cluster: cluster && !state.clusters.hasNamesake(cluster) ? `${customer}/${cluster.name}` : clusterId };
};

const hostOf = (state: FleetState, customerId: string | null, host: StoredHost) => {
  const credential = state.credentials.withId(host.credentialId);
  const isClear = credential && state.credentialCalled(customerId, credential.name) === credential;
  return {
    address: host.address,
    sshPort: host.sshPort === 22 ? undefined : host.sshPort,
    via: state.routeName(customerId, host),
    credential: isClear ? credential.name : credential?.id,
    hostKey: state.confirmedKey(host),
  };
};

const inventoryOf = (state: FleetState, { scope }: Caller) => ({
  credentials: byName(state.credentials.all).map((credential) => ({
    ...named(state.credentials, credential),
    user: credential.user,
    customer: customerName(state, credential.customerId),
    shared: credential.isShared || undefined,
  })),
  jumpHosts: unlessEmpty(byName(state.jumpHosts.all))?.map((jumpHost) => ({
    ...named(state.jumpHosts, jumpHost),
    customer: customerName(state, jumpHost.customerId),
    ...hostOf(state, jumpHost.customerId, jumpHost),
  })),
  arbiters: byName(state.arbiters.all).map((arbiter) => ({
    ...named(state.arbiters, arbiter),
    ...hostOf(state, null, arbiter),
    voteAddress: arbiter.voteAddress ?? undefined,
    isolation: arbiter.isolation,
    standbyFor: arbiterName(state, arbiter.standbyFor),
  })),
  customers: byName(state.customers.all).map((customer) => ({
    // Unlike an id, a reference also tells namesakes apart in another installation.
    ...(customer.refs.length > 0 ? { name: customer.name } : named(state.customers, customer)),
    refs: customer.refs,
    requiresApproval: customer.requiresApproval,
    clusters: byName(state.clustersOf(customer.id)).map((cluster) => ({
      ...named(state.clusters, cluster),
      arbiter: arbiterName(state, cluster.arbiterId),
      kind: cluster.kind,
      tags: unlessEmpty(tagsFor(scope, cluster)),
      onboarded: cluster.state === 'onboarded',
      nodes: cluster.nodes.map((node) => hostOf(state, customer.id, node)),
    })),
  })),
});

const webhooksOf = (state: FleetState) =>
  byName(state.webhooks.all).map((webhook) => {
    const { format, options, monthlyTest } = webhook;
    return {
      ...named(state.webhooks, webhook),
      format: format === 'umpire' ? undefined : format,
      options:
        Object.keys(options).length === 0 ? undefined : { ...options, template: JSON.stringify(options.template) },
      customer: customerName(state, webhook.customerId),
      events: webhook.events ?? undefined,
      enabled: webhook.state === 'active',
      monthlyTest: monthlyTest || format === 'teams' ? monthlyTest : undefined,
    };
  });

const reportSchedulesOf = (state: FleetState, { scope }: Caller) =>
  state.rows.reportSchedules.map((row) => {
    const { kind, covers, cron, timeZone, format, language, frameworks, deliver } = presentReportSchedule(row);
    return {
      customer: customerName(state, row.customerId),
      kind,
      covers,
      cron,
      timeZone,
      format,
      language,
      frameworks: unlessEmpty(frameworks),
      deliver,
      forEachCustomer: row.forEachCustomer || undefined,
      provider: scope.kind === 'all' ? (row.provider ?? undefined) : undefined,
    };
  });

/** The fleet in the form that `apply` reads, in a stable order. It has no private key and no secret. */
export const exportFleet = (state: FleetState, caller: Caller): object => {
  const { windows, renewalPolicies, rotationSchedules, alertRules } = state.rows;
  const policies = renewalPolicies.map(({ kind, customerId, validityMinutes, renewBeforeMinutes }) => ({
    certificates: kind,
    customer: customerName(state, customerId),
    validityMinutes,
    renewBeforeMinutes: renewBeforeMinutes ?? undefined,
  }));
  const rules = alertRules.map((set) => ({
    rule: set.rule,
    customer: customerName(state, set.customerId),
    ...settingsOf(set),
  }));
  return {
    ...inventoryOf(state, caller),
    maintenanceWindows: windows.map((window) => ({
      ...subjectOf(state, window),
      from: iso(window.from),
      to: iso(window.to),
      reason: reasonFor(caller.scope, window),
      stopsCluster: window.stopsCluster || undefined,
      allowsRenewals: window.allowsRenewals || undefined,
    })),
    webhooks: webhooksOf(state),
    renewalPolicies: unlessEmpty(sorted(policies, ({ certificates, customer = '' }) => `${certificates} ${customer}`)),
    rotationSchedules: unlessEmpty(rotationSchedules)?.map((schedule) => ({
      ...subjectOf(state, schedule),
      cron: schedule.cron,
      timeZone: schedule.timeZone,
      durationMinutes: schedule.durationMinutes,
      reason: reasonFor(caller.scope, schedule),
    })),
    reportSchedules: mayDo(caller.scopes, 'report') ? unlessEmpty(reportSchedulesOf(state, caller)) : undefined,
    alertRules: unlessEmpty(sorted(rules, ({ rule, customer = '' }) => `${rule} ${customer}`)),
  };
};
