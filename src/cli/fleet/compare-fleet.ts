import type { Customer, NewWebhook } from '../../../client/umpire.ts';
import { wrongUsage } from '../exit.ts';
import { nameKey, referencesOf } from '../onboarding/records.ts';
import { hasUrl } from '../receivers/receivers.ts';
import { compareCluster } from './compare-clusters.ts';
import { differences, type Comparison } from './comparison.ts';
import type { Fleet } from './fleet-file.ts';
import { clustersByCustomer, type FleetState } from './fleet-state.ts';
import { matchCustomers, requireDistinctArbiters, requireDistinctNodes } from './match-records.ts';

/** Notes the changes for a whole file, each after those that it depends on. */
export const compareFleet = (fleet: Comparison, file: Fleet): Comparison => {
  const clusters = clustersByCustomer(fleet.state);
  const standbysLast = file.arbiters.toSorted((a, b) => Number(Boolean(a.standbyFor)) - Number(Boolean(b.standbyFor)));
  const matches = matchCustomers(file, fleet.state);
  requireDistinctArbiters(file, fleet.state);
  requireDistinctNodes(file, matches, fleet.state);
  for (const [customer, present] of matches) compareCustomer(fleet, customer, present);
  for (const credential of file.credentials) compareCredential(fleet, credential);
  for (const jumpHost of file.jumpHosts) compareJumpHost(fleet, jumpHost);
  for (const arbiter of standbysLast) compareArbiter(fleet, arbiter);
  for (const { name, clusters: wanted } of file.customers)
    for (const cluster of wanted)
      compareCluster(fleet, name, cluster, clusters.get(fleet.named('customer', name).id) ?? []);
  for (const window of file.maintenanceWindows) compareWindow(fleet, window);
  for (const webhook of file.webhooks) compareWebhook(fleet, webhook);
  return fleet;
};

const compareCustomer = (
  fleet: Comparison,
  { name, refs: externalRefs, requiresApproval }: Fleet['customers'][number],
  present: Customer | undefined,
): void => {
  const { customers } = fleet.session.umpire;
  const refs = externalRefs?.map(({ system, id }) => `${system}:${id}`);
  const body = { name, externalRefs, requiresApproval };
  if (!present) return void fleet.add(`customer ${name}`, () => customers.create(body));
  fleet.known.set(nameKey(`customer ${name}`), present);
  const differing = differences({ name, refs, requiresApproval }, { ...present, refs: referencesOf(present) });
  fleet.change(`customer ${name}`, differing, () => customers.update(present, body));
};

const compareCredential = (
  fleet: Comparison,
  { name, user, customer, shared, privateKeyFile }: Fleet['credentials'][number],
): void => {
  const { umpire } = fleet.session;
  const owner = customer === undefined ? undefined : fleet.named('customer', customer);
  const present = fleet.state.records.credentials.find(
    (one) => nameKey(one.name) === nameKey(name) && one.customerId === (owner?.id ?? null),
  );
  if (present && shared) fleet.sharedIds.add(present.id);
  if (present)
    return fleet.change(
      `credential ${name}`,
      differences({ user, shared }, { ...present, shared: present.isShared }),
      () => umpire.credentials.update(present, { user, isShared: shared }),
    );
  const key = privateKeyFile ? { privateKey: fleet.textOf(privateKeyFile) } : { generate: true as const };
  const create = async () => {
    const made = await umpire.credentials.create({ name, user, customerId: owner?.id, isShared: shared, ...key });
    if (!privateKeyFile) fleet.sayKey(made);
    return made;
  };
  fleet.add(`credential ${name}`, create, `credential ${customer ?? ''}/${name}`);
};

const compareArbiter = (
  fleet: Comparison,
  { name, voteAddress, isolation, standbyFor, ...host }: Fleet['arbiters'][number],
): void => {
  const { arbiters } = fleet.session.umpire;
  const present = fleet.state.records.arbiters.find((one) => nameKey(one.name) === nameKey(name));
  if (!present) {
    const credential = fleet.credentialNamed(host.credential);
    const principal = standbyFor ? fleet.named('arbiter', standbyFor) : undefined;
    const { address, sshPort, hostKey: hostKeyFingerprint } = host;
    const route = fleet.routeNamed(host.via);
    return void fleet.add(`arbiter ${name}`, () =>
      arbiters.create({
        name,
        address,
        voteAddress,
        sshPort,
        via: route.id,
        hostKeyFingerprint,
        isolation,
        credentialId: credential.id,
        standbyFor: principal?.id,
      }),
    );
  }
  const fixed = differences({ isolation, standbyFor }, { ...present, standbyFor: present.standbyForName });
  if (fixed.details) throw wrongUsage(`This cannot be changed for the arbiter ${name}: ${fixed.details}`);
  const change = fleet.hostChange(host, present);
  const vote = differences({ voteAddress }, present);
  const differing = {
    fields: [...change.fields, ...vote.fields],
    details: [change.details, vote.details].filter(Boolean).join(', '),
  };
  fleet.change(`arbiter ${name}`, differing, () => arbiters.update(present, { ...change.body(), voteAddress }));
};

const compareWindow = (
  fleet: Comparison,
  { from, to, reason, ...subject }: Fleet['maintenanceWindows'][number],
): void => {
  const kind = subject.cluster ? 'cluster' : subject.arbiter ? 'arbiter' : 'customer';
  const about = fleet.named(kind, subject[kind] ?? '');
  const isSame = (one: FleetState['windows'][number]): boolean =>
    (one.clusterId ?? one.arbiterId ?? one.customerId) === about.id &&
    Date.parse(one.from) === Date.parse(from) &&
    Date.parse(one.to) === Date.parse(to);
  const what = `maintenance window of ${subject[kind] ?? ''} from ${from}`;
  if (Date.parse(to) <= Date.now()) return fleet.session.terminal.say(`The ${what} is over, and is left out.`);
  if (fleet.state.windows.some(isSame)) return;
  fleet.add(what, () => fleet.session.umpire.maintenanceWindows.create({ [`${kind}Id`]: about.id, from, to, reason }));
};

const compareWebhook = (
  fleet: Comparison,
  { name, customer, enabled, options, urlFile, credentialFile, monthlyTest, ...wanted }: Fleet['webhooks'][number],
): void => {
  const { umpire, terminal } = fleet.session;
  if (fleet.state.webhooks === null) throw wrongUsage('Webhooks need a token with the scope admin.');
  const owner = customer === undefined ? undefined : fleet.named('customer', customer);
  const events = wanted.events as NewWebhook['events'];
  const state = enabled === undefined ? undefined : enabled ? 'active' : 'disabled';
  const present = fleet.state.webhooks.find(
    (one) => nameKey(one.name) === nameKey(name) && one.customerId === (owner?.id ?? null),
  );
  const url = urlFile ? fleet.textOf(urlFile).trim() : wanted.url;
  const format = wanted.format as NewWebhook['format'];
  const credential = credentialFile && fleet.textOf(credentialFile).trim();
  const body = { url, events, format, options, credential, monthlyTest };
  if (present) {
    // The service never shows a credential, so only a missing one is noticed.
    const hasCredential = credential === undefined ? undefined : true;
    const compared = {
      url: url === undefined || hasUrl(present, url) ? undefined : 'another',
      events,
      state,
      format,
      monthlyTest,
      hasCredential,
      options: options && JSON.stringify(options),
    };
    const differing = differences(compared, { ...present, options: JSON.stringify(present.options) });
    return fleet.change(`webhook ${name}`, differing, () => umpire.webhooks.update(present, { ...body, state }));
  }
  if (url === undefined)
    throw wrongUsage(
      `The webhook "${name}" is new, and an export has no URLs. Put its URL in a file, and add urlFile.`,
    );
  fleet.add(`webhook ${name}`, async () => {
    const made = await umpire.webhooks.create({ name, ...body, url, customerId: owner?.id });
    terminal.say(
      `The signing secret of "${name}" is not shown. To get one: umpire api POST /v1/webhooks/${made.id}/rotate-secret`,
    );
    return state === 'disabled' ? umpire.webhooks.update(made, { state }) : made;
  });
};

const compareJumpHost = (fleet: Comparison, { name, customer, ...host }: Fleet['jumpHosts'][number]): void => {
  const { jumpHosts } = fleet.session.umpire;
  const what = `jump host ${name}`;
  const owner = customer === undefined ? undefined : fleet.named('customer', customer);
  const present = fleet.state.jumpHosts.find(
    (one) => nameKey(one.name) === nameKey(name) && one.customerId === (owner?.id ?? null),
  );
  if (present) {
    const change = fleet.hostChange(host, present, customer);
    return fleet.change(what, change, () => jumpHosts.update(present, change.body()));
  }
  const credential = fleet.credentialOfNew(host.credential, customer);
  const { address, sshPort, hostKey: hostKeyFingerprint } = host;
  fleet.add(
    what,
    async () =>
      jumpHosts.create({
        name,
        customerId: owner?.id,
        address,
        sshPort,
        hostKeyFingerprint,
        credentialId: await credential(),
      }),
    `jump host ${customer ?? ''}/${name}`,
  );
};
