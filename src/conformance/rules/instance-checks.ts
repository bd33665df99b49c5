import type { Redirect } from '../../inventory/arbiters/rules/vote-address.ts';
import type { Action } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { InstancePlace } from '../../corosync/qnetd/instance-place.ts';
import { Nickname } from '../../corosync/qnetd/nss.ts';
import { isVerified, plainAddress } from '../../votes/rules/addresses.ts';
import { unauthorisedClients, type RegisteredCluster } from '../../votes/rules/imposters.ts';
import type { Instant } from '../../kernel/time.ts';
import { QNETD_STARTS_AT_BOOT } from './boot-check.ts';
import { noForeign, noStock, ownCertificate, type CertificateDatabase } from './certificate-checks.ts';
import {
  failed,
  met,
  metIf,
  unknown,
  unreached,
  asPrepared,
  byRunning,
  commands,
  type Check,
  type CheckEvidence,
  type CheckVerdict,
} from './check.ts';
import { qnetdOptions, type InstanceProbe } from './instance-probe.ts';
import {
  fixedAddressesVerdict,
  portVerdict,
  redirectVerdict,
  type FirewallSeen,
  type GuardedPort,
  type RedirectSeen,
} from './port-check.ts';
import { isWithin } from '../../kernel/ip-range.ts';
import { FIRST_NSS_THAT_REMEMBERS, isAtLeast, versionOf } from './host-checks.ts';
import { mostClients } from '../../changes/rules/gates/capacity.ts';

/** The input of the checks of a qnetd instance. */
export interface InstanceSeen {
  readonly arbiter: string;
  readonly place: InstancePlace;
  readonly facts: InstanceProbe;
  readonly database: CertificateDatabase;
  /** All registered clusters of the instance, and those that are moving from or to it. */
  readonly clusters: readonly RegisteredCluster[];
  readonly guard: Omit<GuardedPort, 'elsewhere'>;
  readonly firewall: FirewallSeen;
  readonly redirect: RedirectSeen | null;
  /** The job for a new server certificate. */
  readonly rotation: Action;
  /** The command that prepares the instance. */
  readonly repair: Action;
  readonly now: Instant;
}

const asPreparedOn = ({ arbiter, place }: InstanceSeen): string => asPrepared(arbiter, place);

/** If qnetd does not run, the alert `arbiter_unreachable` already reports it. */
const notRead = ({ facts: { status } }: InstanceSeen, evidence: CheckEvidence): CheckVerdict =>
  status.kind === 'down' ? unreached(status.finding) : unknown(evidence);

const tlsVerdict = (seen: InstanceSeen): CheckVerdict => {
  const { facts } = seen;
  const options = facts.words && qnetdOptions(facts.words);
  const reported = facts.status.kind === 'known' ? facts.status.value.tls : null;
  const evidence = { pid: facts.pid, arguments: facts.words ?? [], statusTool: reported };
  if (!options) return notRead(seen, { ...evidence, why: 'the arguments of the running process could not be read' });
  return metIf(options.tls === 'req' && (reported === null || reported === 'required'), asPreparedOn(seen), evidence);
};

const clientCertificateVerdict = (seen: InstanceSeen): CheckVerdict => {
  const { facts } = seen;
  const options = facts.words && qnetdOptions(facts.words);
  const reported = facts.status.kind === 'known' ? facts.status.value.clientCertificateRequired : null;
  const evidence = { pid: facts.pid, arguments: facts.words ?? [], statusTool: reported };
  const isAsked = options && (options.clientCertificate === null || options.clientCertificate === 'on');
  if (reported === false || (options && !isAsked)) return failed(asPreparedOn(seen), evidence);
  return reported === null || !options
    ? notRead(seen, { ...evidence, why: 'the status of qnetd could not be read' })
    : met(evidence);
};

const privilegeVerdict = (seen: InstanceSeen): CheckVerdict => {
  const { pid, userIds, capabilities } = seen.facts;
  const evidence = { pid, userIds: userIds?.join(' ') ?? null, effectiveCapabilities: capabilities };
  if (userIds === null || capabilities === null)
    return notRead(seen, { ...evidence, why: 'the user and capabilities of the running process could not be read' });
  return metIf(!userIds.includes(0) && /^0+$/.test(capabilities), asPreparedOn(seen), evidence);
};

/** Older versions of NSS do not need the variable, and ignore it. */
const trustVerdict = (seen: InstanceSeen): CheckVerdict => {
  const { pid, isPkixDisabled, packages } = seen.facts;
  const installed = packages.get('libnss3');
  const nss = installed === undefined ? null : versionOf(installed);
  const evidence = { pid, nss: installed ?? null, NSS_DISABLE_PKIX_VERIFY: isPkixDisabled };
  if (isPkixDisabled || (nss !== null && !isAtLeast(nss, FIRST_NSS_THAT_REMEMBERS))) return met(evidence);
  if (isPkixDisabled === null)
    return notRead(seen, { ...evidence, why: 'the environment of the running process could not be read' });
  if (nss === null) return unknown({ ...evidence, why: 'dpkg does not know the version of libnss3' });
  return failed(byRunning(seen.rotation), evidence);
};

const verifiedVerdict = (seen: InstanceSeen): CheckVerdict => {
  const { clusters } = seen.facts;
  if (clusters.kind !== 'known') return unreached(clusters.finding);
  const clients = clusters.value.flatMap(({ name, clients: all }) => all.map((client) => ({ name, ...client })));
  const bare = clients.filter((client) => !isVerified(client));
  return metIf(bare.length === 0, asPreparedOn(seen), {
    clients: clients.length,
    notVerified: bare.map(({ name, nodeId, address }) => `node ${nodeId} of "${name}" at ${plainAddress(address)}`),
  });
};

/** Clients behind an address translation are not unexpected; their findings are only information. */
const unexpected = ({ facts, clusters }: InstanceSeen): readonly Finding[] =>
  facts.clusters.kind === 'known'
    ? unauthorisedClients(facts.clusters.value, clusters).filter(
        ({ code, severity }) => code !== 'client_not_verified' && severity !== 'info',
      )
    : [];

const knownVerdict = (seen: InstanceSeen): CheckVerdict => {
  const { clusters } = seen.facts;
  if (clusters.kind !== 'known') return unreached(clusters.finding);
  const found = unexpected(seen);
  const clients = clusters.value.reduce((sum, one) => sum + one.clients.length, 0);
  return metIf(found.length === 0, found[0]?.message ?? '', {
    clients,
    strangers: found.map(({ code, message }) => `${code}: ${message}`),
  });
};

/** Connected addresses that a firewall would block, because they belong to no known node. */
const elsewhere = ({ facts, guard }: InstanceSeen): readonly string[] => {
  if (facts.clusters.kind !== 'known') return [];
  const known = [...guard.nodes, ...guard.others];
  const exact = new Set(known.map(plainAddress));
  const connected = facts.clusters.value.flatMap(({ clients }) => clients.map(({ address }) => plainAddress(address)));
  return [...new Set(connected)].filter((address) => !exact.has(address) && !isWithin(address, known));
};

/** If all clients are legitimate, an unknown address is that of an address translation and must be admitted. */
const reachVerdict = (seen: InstanceSeen): CheckVerdict => {
  const { guard } = seen;
  const unnamed = elsewhere(seen);
  return unexpected(seen).length > 0
    ? portVerdict({ ...guard, elsewhere: unnamed })
    : portVerdict({ ...guard, others: [...guard.others, ...unnamed], elsewhere: [] });
};

/** The warning comes while there is still time to set up another qnetd. */
const NEARLY_FULL = 0.8;

const roomVerdict = (seen: InstanceSeen): CheckVerdict => {
  const { status, openFiles } = seen.facts;
  if (status.kind !== 'known') return notRead(seen, { why: 'the status of qnetd could not be read' });
  const clients = status.value.connectedClients;
  const most = mostClients(openFiles);
  const fix = `Move clusters to another qnetd with a move campaign, or raise LimitNOFILE of ${seen.place.unit} up to 4096.`;
  return metIf(clients <= most * NEARLY_FULL, fix, { clients, most });
};

const MAX_RESTARTS = 2;
const CALM_AFTER_S = 24 * 60 * 60;

const steadyVerdict = (seen: InstanceSeen): CheckVerdict => {
  const { restarts, ageS } = seen.facts;
  const { unit } = seen.place;
  if (restarts === null) return notRead(seen, { why: 'systemd did not say how often it has restarted qnetd' });
  const fix = commands(seen.arbiter, `Find the cause first: journalctl -u ${unit}`, `systemctl reset-failed ${unit}`);
  return metIf(restarts <= MAX_RESTARTS || (ageS ?? 0) > CALM_AFTER_S, fix, { restarts });
};

/** A firewall is the operator's choice. Without one, required TLS and client certificates protect the port. */
const FIREWALL_CHECKS: readonly Check<InstanceSeen>[] = [
  // Other hosts can then neither flood qnetd nor exploit a flaw in it.
  { code: 'port_open_to_nodes_only', check: reachVerdict },
  // Many lines get a new address every night, and the nodes behind them would lose their vote for good.
  { code: 'firewall_addresses_fixed', check: ({ firewall }) => fixedAddressesVerdict(firewall) },
];

const REDIRECT_CHECK: Check<InstanceSeen> = {
  code: 'redirect_loaded',
  // Connections that are open can outlast the rule, so the vote may be fine until a node reconnects.
  check: ({ redirect, guard }) => (redirect ? redirectVerdict(redirect, guard.ruleset) : met({})),
};

/** The checks of prepared qnetd instances. */
export const INSTANCE_CHECKS: readonly Check<InstanceSeen>[] = [
  // By default, qnetd gives its vote to any client. The running process is checked, because it may be older than its configuration file.
  { code: 'tls_demanded', check: tlsVerdict },
  // Without one, the connection is encrypted, but any client can claim to be any cluster.
  { code: 'client_certificates_demanded', check: clientCertificateVerdict },
  // It processes data from unauthenticated clients, so an attacker who takes it over must not gain any privileges.
  { code: 'process_unprivileged', check: privilegeVerdict },
  // Since NSS 3.102, qnetd keeps refusing a certificate that was distrusted once, unless it was started with NSS_DISABLE_PKIX_VERIFY.
  // Nodes would then have no vote after an off-boarding or revocation is undone.
  { code: 'trust_restorable', check: trustVerdict },
  // Existing connections stay open when stricter options are set.
  { code: 'clients_verified', check: verifiedVerdict },
  // A client that poses as a node can take the vote of its cluster.
  { code: 'clients_known', check: knownVerdict },
  // qnetd accepts every certificate signed by a CA in this database.
  { code: 'database_ours', check: ({ database }) => noForeign(database) },
  // They are valid for a hundred years, the key of their CA is stored next to them, and this service cannot revoke them.
  { code: 'no_stock_certificate', check: ({ database }) => noStock(database) },
  {
    code: 'server_certificate_valid',
    // qdevice accepts an expired server certificate and only logs a warning.
    check: ({ database, rotation, now }) => ownCertificate(database, Nickname.qnetdCert, byRunning(rotation), now),
  },
  ...FIREWALL_CHECKS,
  REDIRECT_CHECK,
  // A full one cannot take back a node that reconnects.
  { code: 'room_left', check: roomVerdict },
  // Each restart costs its clusters their vote for seconds, which may be too short for any other alert.
  { code: 'runs_steadily', check: steadyVerdict },
  QNETD_STARTS_AT_BOOT,
];

/** The checks that apply to one instance. */
export const instanceChecks = (instance: {
  readonly firewalled: boolean;
  readonly redirect?: Redirect | null;
}): readonly Check<InstanceSeen>[] => {
  const needless = [...(instance.firewalled ? [] : FIREWALL_CHECKS), ...(instance.redirect ? [] : [REDIRECT_CHECK])];
  return INSTANCE_CHECKS.filter((check) => !needless.includes(check));
};
