import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import type { Arbiter, Credential, Customer, HostKey } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action, several } from '../command.ts';
import { EXIT, wrongUsage, yesIf, type ExitCode } from '../exit.ts';
import { customerFilter, find, idOf, pathOf, quoted, withCustomerFilter } from '../find.ts';
import { fingerprintsInFile, HOW_TO_COMPARE } from '../hosts/fingerprints.ts';
import { inKnownHosts } from '../hosts/known-hosts.ts';
import { hostLabel } from '../hosts/login.ts';
import { Trust } from '../hosts/trust.ts';
import { aFewAtOnce } from '../onboarding/a-few-at-once.ts';
import { enrol } from '../onboarding/enrol.ts';
import { referenceIn, referencesOf } from '../onboarding/records.ts';
import { textOfFile } from '../read-input.ts';
import { createOnce } from '../requests.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { fullName, indented, oneLine } from '../terminal/text.ts';
import { addArbiterCommands } from './add-arbiter.ts';
import { addJumpHosts } from './jump-hosts.ts';
import { wantedAt, withClusterFlags, type ClusterFlags } from './onboard.ts';

const addCustomer = async (session: Session, name: string, { ref = [] }: { ref?: string[] }): Promise<void> => {
  const wanted = { name, externalRefs: ref.map(referenceIn) };
  const { thing: customer, isNew } = await createOnce<Customer>(session, '/v1/customers', wanted);
  session.terminal.done(`${isNew ? 'Added' : 'Umpire already has'} the customer ${customer.name}.`, customer);
};

const addCluster = async (session: Session, hosts: string[], flags: ClusterFlags): Promise<void> => {
  const purpose = { isPlan: false, willOnboard: false };
  const { clusters } = await enrol(session, new Trust(session, flags), [wantedAt(hosts, flags)], purpose);
  for (const cluster of clusters)
    session.terminal.done(
      `${fullName(cluster)} is ${cluster.state}. Next: umpire onboard ${quoted(pathOf(cluster))}`,
      cluster,
    );
};

const addLogin = async (
  session: Session,
  name: string,
  { user, key, customer, shared }: { user: string; key?: string; customer?: string; shared?: true },
): Promise<void> => {
  const source = key ? { privateKey: textOfFile(key) } : { generate: true as const };
  const customerId = await idOf(session, customer, 'customer');
  const credential = await session.umpire.credentials.create({ name, user, customerId, isShared: shared, ...source });
  session.terminal.say(`The hosts need this line in ~/.ssh/authorized_keys of ${user}:`);
  session.terminal.done(credential.publicKey, credential);
};

const labelOf = ({ address, port }: HostKey): string => hostLabel({ address, sshPort: port });

/** Those of a cluster or an arbiter; without a name, all that are unconfirmed or have changed. */
const keysOf = async (session: Session, name: string | undefined): Promise<HostKey[]> => {
  const { hostKeys, clusters, arbiters } = session.umpire;
  if (name === undefined)
    return Array.fromAsync(hostKeys.all({ ...(await customerFilter(session)), status: 'unconfirmed' }));
  if (session.flags.customer !== undefined) throw wrongUsage('Give either a name or --customer.');
  const { type, id } = await find(session, name, 'cluster', 'arbiter');
  const hosts = type === 'cluster' ? (await clusters.get(id)).nodes : [await arbiters.get(id)];
  return Promise.all(hosts.map(({ hostKeyId }) => hostKeys.get(hostKeyId)));
};

const KEY_COLUMNS = {
  host: labelOf,
  customer: (key: HostKey) => key.customerName,
  fingerprint: (key: HostKey) => key.fingerprint ?? 'not reached yet',
};

/** Compares what each host presents now, so it also accepts the new key of a reinstalled host. */
const confirmKeys = async (
  session: Session,
  name: string | undefined,
  { from }: { from?: string },
): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  if (from === '-' && terminal.canAsk)
    terminal.say(`Paste the output of this command from each host, then press Ctrl-D:\n  ${HOW_TO_COMPARE}`);
  const compared = from === undefined ? null : fingerprintsInFile(from);
  const keys = await keysOf(session, name);
  // Nobody should have to paste the keys of a whole cluster because one of them has changed.
  const isOpen = ({ status, changedTo }: HostKey): boolean => status === 'unconfirmed' || Boolean(changedTo);
  const wanted = keys.some(({ changedTo }) => changedTo) ? keys.filter(isOpen) : keys;
  const items = await aFewAtOnce(wanted, async (key) => {
    const host = { address: key.address, sshPort: key.port };
    const { fingerprint, publicKey } = await umpire.hostKeys.scan({ ...host, via: key.via });
    if (fingerprint === null) return { ...key, verdict: 'does not answer' };
    const amongCompared = compared && (compared.includes(fingerprint) ? 'same' : 'differs');
    const known =
      amongCompared ?? (await inKnownHosts({ ...host, user: 'root', fingerprint, publicKey: publicKey ?? '' }));
    if (known === 'same') return { ...(await umpire.hostKeys.confirm(key, { fingerprint })), verdict: 'confirmed' };
    const differs = compared ? 'NOT among yours' : 'DIFFERS from your known_hosts';
    return { ...key, fingerprint, verdict: known === 'unknown' ? 'not in your known_hosts' : differs };
  });
  terminal.list(items, {
    columns: { ...KEY_COLUMNS, verdict: ({ verdict }) => verdict },
    none: 'Every host key is confirmed.',
  });
  return yesIf(items.every(({ verdict }) => verdict === 'confirmed'));
};

const listKeys = async (session: Session, name: string | undefined): Promise<void> => {
  const items = await keysOf(session, name);
  session.terminal.list(items, {
    columns: { ...KEY_COLUMNS, status: ({ status, changedTo }) => (changedTo ? `CHANGED to ${changedTo}` : status) },
    none: 'Every host key is confirmed.',
  });
  if (items.some(({ changedTo }) => changedTo))
    session.terminal.say('If that host was reinstalled, compare its new key: umpire keys confirm --from -');
};

const listCustomers = async ({ umpire, terminal }: Session): Promise<void> => {
  const items = await Array.fromAsync(umpire.customers.all());
  terminal.list(items, {
    columns: { name: ({ name }: Customer) => name, references: (one) => referencesOf(one).join(' ') },
  });
};

const listArbiters = async ({ umpire, terminal }: Session): Promise<void> => {
  const items = await Array.fromAsync(umpire.arbiters.all());
  const qnetds = ({ instances }: Arbiter) => instances.filter(({ state }) => state === 'prepared').length;
  terminal.list(items, {
    columns: {
      name: ({ name }) => name,
      address: hostLabel,
      'vote address': ({ voteAddress }) => voteAddress,
      qnetds,
      'standby for': ({ standbyForName }) => standbyForName,
    },
  });
};

const QUESTION = 'Give each a key of its own? Anybody else who uses the old key loses that login to their hosts.';
const AFTERWARDS = 'Copy the next backup elsewhere, and export any fleet file again: older ones have the old key.';

/** Waits until each rotation has ended or its next attempt has failed, or a change freeze stops them all. */
const follow = async ({ umpire }: Session, begun: readonly Credential[]): Promise<Credential[]> => {
  const versions = new Map(begun.map(({ id, version }) => [id, version]));
  const hasSettled = ({ id, version, rotation }: Credential): boolean =>
    rotation === null || (rotation.findings.length > 0 && version !== versions.get(id));
  for (; ; await pause(SECOND_MS)) {
    const items = (await Array.fromAsync(umpire.credentials.all({ limit: 500 }))).filter(({ id }) => versions.has(id));
    if (items.every(hasSettled) || (await umpire.freeze.get()).frozen) return items;
  }
};

const progressText = ({ customerName, rotation }: Credential): string =>
  rotation
    ? `${oneLine(`${customerName} is not done yet. Umpire keeps trying.`)}\n${indented(findingsText(rotation.findings))}`
    : oneLine(`${customerName} has a key of its own.`);

const separate = async (session: Session): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { sharedKeys } = await umpire.fleet.summary();
  if (sharedKeys) await session.confirm(`${oneLine(sharedKeys.message)}\n${QUESTION}`);
  const { items: begun, findings } = await umpire.credentials.separate();
  const items = await follow(session, begun);
  const lines = [...items.map(progressText), findingsText(findings), items.length > 0 ? AFTERWARDS : ''];
  terminal.done(lines.filter(Boolean).join('\n') || 'No customer shares a key unasked.', { items, findings });
  return findings.length > 0 || items.some(({ rotation }) => rotation) ? EXIT.person : EXIT.yes;
};

export const addRecords = (program: Command): void => {
  const add = program
    .command('add')
    .description('register a customer, an arbiter, a standby, a cluster, a jump host or an SSH login');
  add
    .command('customer <name>')
    .description('add a customer')
    .option('--ref <system:id>', 'its id in another system', several)
    .action(action(addCustomer));
  addArbiterCommands(add);
  withClusterFlags(add.command('cluster <[user@]address...>'))
    .description('add a cluster by the address of one node')
    .action(action(addCluster));
  add
    .command('login <name>')
    .description('add an SSH login for Umpire')
    .option('--user <user>', 'the user on the hosts', 'root')
    .option('--key <file>', 'a private key; by default one is generated')
    .option('--customer <name>', "only for this customer's nodes")
    .option('--shared', 'for all customers that have no login of their own')
    .action(action(addLogin));
  addJumpHosts(program, add);

  const keys = withCustomerFilter(program.command('keys [name]'))
    .description('the host keys of a cluster or an arbiter, or all unconfirmed and changed ones')
    .action(action(listKeys));
  keys
    .command('confirm [name]')
    .description('confirm the host keys that match your known_hosts, or those in a file')
    .option('--from <file>', 'the output of ssh-keygen -lf, or - to paste it')
    .action(action(confirmKeys));
  keys
    .command('separate')
    .summary('give each customer that shares an SSH key its own')
    .description(
      'Gives each customer that shares an SSH key unasked a key of its own, and removes the old one from its hosts. It exits with 4 while a customer is not done; you can run it again.',
    )
    .action(action(separate));

  program.command('customers').description('list customers').action(action(listCustomers));
  program.command('arbiters').description('list arbiters').action(action(listArbiters));
};
