import { customerChange, newCustomer } from '../customers/customers.schema.ts';
import { requireApprovalsWaived } from '../customers/requires-approval.ts';
import { arbiterChange, newArbiter } from '../inventory/arbiters/arbiters.schema.ts';
import { checkCredential } from '../inventory/hosts/check-credential.ts';
import { credentialChange, newCredential } from '../inventory/hosts/hosts.schema.ts';
import { jumpHostChange, newJumpHost } from '../inventory/jump-hosts/jump-hosts.schema.ts';
import { periodOf } from '../inventory/maintenance/maintenance-windows.ts';
import { newWindow, type NewWindow } from '../inventory/maintenance/maintenance.schema.ts';
import { versionTag } from '../kernel/expected-version.ts';
import { info } from '../kernel/finding.ts';
import { reasonFor } from '../kernel/own-words.ts';
import { parseInstant, type Instant } from '../kernel/time.ts';
import { compareClusters } from './compare-clusters.ts';
import { compareReportSchedules, compareRotationSchedules } from './compare-schedules.ts';
import { compareAlertRules, compareRenewalPolicies, compareWebhooks } from './compare-settings.ts';
import { differences, plan, type Comparison, type Known } from './comparison.ts';
import type { Fleet, FleetEntry } from './fleet-file.schema.ts';
import type { StoredCustomer } from './fleet-state.ts';
import { HostAccess } from './host-access.ts';
import { matchCustomers, requireDistinctArbiters } from './match-records.ts';

/** Notes the changes for a whole file, each after those that it depends on. */
export const compareFleet = (fleet: Comparison, file: Fleet, now: Instant): void => {
  const access = new HostAccess(fleet);
  const matches = matchCustomers(fleet, file);
  requireDistinctArbiters(fleet, file);
  const customers: [FleetEntry<'customers'>, Known][] = [];
  fleet.each('customers', file.customers, (customer) => {
    const { name, refs = [] } = customer;
    const record = Object.assign(compareCustomer(fleet, customer, matches.get(customer)), { name });
    fleet.planned.customers.add(record, [name, ...refs]);
    customers.push([customer, record]);
  });
  fleet.each('credentials', file.credentials, (credential) => compareCredential(fleet, access, credential));
  fleet.each('jumpHosts', file.jumpHosts, (jumpHost) => compareJumpHost(fleet, access, jumpHost));
  for (const isStandby of [false, true])
    fleet.each('arbiters', file.arbiters, (arbiter) => {
      if ((arbiter.standbyFor !== undefined) === isStandby) compareArbiter(fleet, access, arbiter);
    });
  compareClusters(fleet, access, customers);
  compareWindows(fleet, file, now);
  compareWebhooks(fleet, file);
  compareRenewalPolicies(fleet, file);
  compareRotationSchedules(fleet, file);
  compareReportSchedules(fleet, file);
  compareAlertRules(fleet, file);
};

const compareCustomer = (
  fleet: Comparison,
  { name, refs, requiresApproval }: FleetEntry<'customers'>,
  present: StoredCustomer | undefined,
): Known => {
  const { caller, use } = fleet;
  const what = `customer ${name}`;
  const refsDiffer = differences({ refs }, present ?? {}).length > 0;
  const externalRefs = refs?.map((ref) => ({ system: ref.replace(/:.*/, ''), id: ref.replace(/.*?:/, '') }));
  if (!present)
    return fleet.add(what, {
      needs: 'admin',
      schema: newCustomer,
      body: () => ({ name, externalRefs, requiresApproval }),
      send: (body) => use.customers.register(caller, body),
    });
  fleet.change(what, differences({ name, refs, requiresApproval }, present), {
    needs: 'admin',
    schema: customerChange,
    // A customer's token may not even repeat its references, or that it needs no approvals.
    body: () => ({
      name,
      externalRefs: refsDiffer ? externalRefs : undefined,
      requiresApproval: requiresApproval === present.requiresApproval ? undefined : requiresApproval,
    }),
    // A customer's token gets another refusal, because it may not waive them either.
    check: (change) =>
      change.requiresApproval === false && caller.scope.kind === 'all' && requireApprovalsWaived(present),
    send: (change) => use.customers.change(caller, present.id, versionTag(present.version), change),
  });
  return { id: present.id };
};

const compareCredential = (fleet: Comparison, access: HostAccess, wanted: FleetEntry<'credentials'>): void => {
  const { caller, use } = fleet;
  const { name, user, shared, privateKey } = wanted;
  const what = `credential ${name}`;
  const owner = fleet.owner(wanted.customer);
  const present = fleet.stored(fleet.state.credentials, owner, wanted);
  if (present && shared) access.sharedIds.add(present.id);
  if (present)
    return fleet.change(what, differences({ user, shared }, { user: present.user, shared: present.isShared }), {
      needs: 'admin',
      schema: credentialChange,
      body: () => ({ user, isShared: shared }),
      check: (change) => checkCredential(present.customerId, change),
      send: (change) => use.credentials.change(caller, present.id, versionTag(present.version), change),
    });
  const key = privateKey === undefined ? { generate: true as const } : { privateKey };
  const credential = fleet.add(what, {
    needs: 'admin',
    schema: newCredential,
    body: () => ({ name, user, customerId: owner?.id, isShared: shared, ...key }),
    check: (body) => checkCredential(owner?.id ?? null, body),
    send: async (body) => {
      const made = await use.credentials.create(caller, body);
      if (privateKey === undefined) access.tellKey(made);
      return made;
    },
  });
  plan(fleet.planned.credentials, credential, name, owner);
};

/** A customer's jump host that names no credential gets one only when it is added. */
const listedJumpHost = newJumpHost.partial({ credentialId: true });

const compareJumpHost = (fleet: Comparison, access: HostAccess, wanted: FleetEntry<'jumpHosts'>): void => {
  const { caller, use } = fleet;
  const what = `jump host ${wanted.name}`;
  const owner = fleet.owner(wanted.customer);
  const present = fleet.stored(fleet.state.jumpHosts, owner, wanted);
  if (present) {
    const { differing, body } = access.changeOf(wanted, present, owner);
    return fleet.change(what, differing, {
      needs: 'admin',
      schema: jumpHostChange,
      body,
      send: (change) => use.jumpHosts.change(caller, present.id, versionTag(present.version), change),
    });
  }
  const host = access.ofNew(wanted, owner);
  const jumpHost = fleet.add(what, {
    needs: 'admin',
    schema: listedJumpHost,
    body: () => ({ name: wanted.name, customerId: owner?.id, ...host() }),
    send: async (body) => {
      const credentialId = body.credentialId ?? (await access.defaultFor(owner?.id ?? ''));
      return use.jumpHosts.register(caller, { ...body, credentialId });
    },
  });
  plan(fleet.planned.jumpHosts, jumpHost, wanted.name, owner);
};

const compareArbiter = (fleet: Comparison, access: HostAccess, wanted: FleetEntry<'arbiters'>): void => {
  const { caller, use, state } = fleet;
  const { name, voteAddress, isolation, standbyFor } = wanted;
  const what = `arbiter ${name}`;
  const present = fleet.stored(state.arbiters, undefined, wanted);
  const principal = standbyFor === undefined ? undefined : fleet.arbiter(standbyFor);
  if (!present) {
    const host = access.ofNew(wanted);
    const arbiter = fleet.add(what, {
      needs: 'admin',
      schema: newArbiter,
      body: () => ({
        ...host(),
        credentialId: host().credentialId ?? '',
        name,
        voteAddress,
        isolation,
        standbyFor: principal?.id,
      }),
      send: async (body) => (await use.arbiters.register(caller, body)).arbiter,
    });
    return plan(fleet.planned.arbiters, arbiter, name);
  }
  const now = principal?.id === present.standbyFor ? standbyFor : state.arbiters.withId(present.standbyFor)?.name;
  const fixed = differences({ isolation, standbyFor }, { isolation: present.isolation, standbyFor: now });
  if (fixed.length > 0)
    throw fleet.refusal(`This cannot be changed for the ${what}: ${fixed.join(', ')}. Export the file again.`);
  const { differing, body } = access.changeOf(wanted, present);
  fleet.change(what, [...differing, ...differences({ voteAddress }, present)], {
    needs: 'admin',
    schema: arbiterChange,
    body: () => ({ ...body(), voteAddress }),
    send: (change) => use.arbiters.change(caller, present.id, versionTag(present.version), change),
  });
};

const compareWindows = (fleet: Comparison, file: Fleet, now: Instant): void => {
  const { caller, use } = fleet;
  const stored = Map.groupBy(
    fleet.state.rows.windows,
    (one) => `${one.clusterId ?? one.arbiterId ?? one.customerId} ${one.from} ${one.to}`,
  );
  const listed = new Set<string>();
  fleet.each('maintenanceWindows', file.maintenanceWindows, (entry) => {
    const { from, to, reason, stopsCluster = false, allowsRenewals = false, ...subject } = entry;
    const terms = { reason, stopsCluster, allowsRenewals };
    const { field, record } = fleet.subject(subject);
    const what = `maintenance window of ${subject.cluster ?? subject.arbiter ?? subject.customer} from ${from}`;
    const key = `${record?.id} ${parseInstant(from)} ${parseInstant(to)}`;
    if ((parseInstant(to) ?? Infinity) <= now) return void fleet.findings.push(info('fleet_window_over', what));
    if (listed.has(key)) return;
    listed.add(key);
    const [present, twin] = stored.get(key) ?? [];
    const request = {
      needs: 'operate' as const,
      schema: newWindow,
      body: () => ({ [field]: record?.id, from, to, ...terms }),
      check: (body: NewWindow) => periodOf(body, now),
      send: async (body: NewWindow) => {
        if (present) await use.windows.end(caller, present.id, versionTag(present.version));
        return use.windows.plan(caller, body);
      },
    };
    if (!present) fleet.add(what, request);
    // A window can only be replaced, and one that has begun stays on record as it is.
    else if (present.from > now && !twin)
      fleet.change(what, differences(terms, { ...present, reason: reasonFor(caller.scope, present) }), request);
  });
};
