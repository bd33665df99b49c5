import type { Action } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import { arbiterAmong } from '../../corosync/facts/guests.ts';
import { pveClusterStopped } from '../../corosync/facts/pve-cluster.ts';
import { Nickname } from '../../corosync/qnetd/nss.ts';
import { describeGuestArbiter, describeGuestRouter } from '../../kernel/findings/qnetd-obstacles.ts';
import { deviceFor } from '../../votes/rules/arithmetic.ts';
import { plainAddress } from '../../votes/rules/addresses.ts';
import type { Instant } from '../../kernel/time.ts';
import { DEVICE_STARTS_AT_BOOT } from './boot-check.ts';
import { noForeignCa, ownCertificate, type CertificateDatabase } from './certificate-checks.ts';
import { failed, metIf, unknown, unreached, met, byRunning, commands, type Check, type CheckVerdict } from './check.ts';
import { clockVerdict, versionVerdict } from './host-checks.ts';
import type { InstanceProbe } from './instance-probe.ts';
import type { NodeProbe } from './node-probe.ts';
import { SUPPORT_CHECKS } from './support-checks.ts';
import { diskOutageRisk } from '../../corosync/sbd/disk-outage.ts';
import { sbdTimeouts } from '../../corosync/sbd/outlasts-device.ts';

/** The input of the checks of a node. */
export interface NodeSeen {
  readonly address: string;
  /** If so, it is in another network than the arbiter, which may use the same private addresses. */
  readonly isRouted?: boolean;
  readonly probe: NodeProbe;
  readonly database: CertificateDatabase;
  /** The address and port that the device must use. */
  readonly instance: { readonly host: string; readonly port: number };
  /** The identity of the arbiter's host, or why it could not be read. */
  readonly arbiter: Pick<InstanceProbe, 'addresses' | 'machineId' | 'hardwareIds'> | { readonly unreachable: Finding };
  /** The digest of the support files that this version installs. */
  readonly supportDigest: string;
  /** Gives the cluster new certificates. */
  readonly rotation: Action;
  /** Reconciles the cluster. */
  readonly repair: Action;
  readonly now: Instant;
}

const NO_CONFIG = { why: 'corosync.conf could not be read' };
const NOT_RUNNING = { why: 'the running configuration of corosync could not be read' };
const RELOAD = 'If corosync.conf is right, reload it with corosync-cfgtool -R.';

const tlsInFile = ({ probe: { config }, repair }: NodeSeen): CheckVerdict => {
  if (config === null) return unknown(NO_CONFIG);
  const tls = config.quorum.device?.net?.tls ?? null;
  return metIf(tls === 'required', byRunning(repair, 'quorum.device.net.tls must be required.'), { tls });
};

const tlsRunning = ({ probe: { running }, repair }: NodeSeen): CheckVerdict => {
  if (running === null) return unknown(NOT_RUNNING);
  const tls = running.get('quorum.device.net.tls') ?? null;
  const fix = `The running corosync does not have quorum.device.net.tls set to required. ${RELOAD}`;
  return metIf(tls === 'required', byRunning(repair, fix), { tls });
};

const pointsAtInstance = ({ probe: { config, running, hasStoredSide }, instance, repair }: NodeSeen): CheckVerdict => {
  const unfinished = 'A hand-over was not finished, so the device ignores corosync.conf.';
  if (hasStoredSide) return failed(byRunning(repair, unfinished), { hasStoredSide });
  if (config === null || running === null) return unknown({ ...NO_CONFIG, ...NOT_RUNNING });
  const net = config.quorum.device?.net ?? null;
  const evidence = {
    file: net && `${net.host.toLowerCase()} port ${net.port}`,
    running: `${(running.get('quorum.device.net.host') ?? 'none').toLowerCase()} port ${running.get('quorum.device.net.port') ?? '5403'}`,
    wanted: `${instance.host} port ${instance.port}`,
  };
  const isFileRight = evidence.file === evidence.wanted;
  const fix = byRunning(repair, `The device must use ${evidence.wanted}.${isFileRight ? ` ${RELOAD}` : ''}`);
  return metIf(isFileRight && evidence.running === evidence.wanted, fix, evidence);
};

const isAsCounted = ({ probe: { config }, repair }: NodeSeen): CheckVerdict => {
  if (config === null) return unknown(NO_CONFIG);
  const nodes = config.nodes.length;
  if (nodes === 0) return unknown({ why: 'corosync.conf lists no node' });
  const wanted = deviceFor(nodes);
  const device = config.quorum.device;
  // Without `votes`, votequorum gives the device one vote less than there are nodes.
  const votes = device ? (device.votes ?? nodes - 1) : null;
  const algorithm = device?.net?.algorithm ?? null;
  return metIf(
    algorithm === wanted.algorithm && votes === wanted.votes,
    byRunning(repair, `With ${nodes} nodes, the device must use ${wanted.algorithm} with ${wanted.votes} votes.`),
    { nodes, algorithm, votes, wanted: `${wanted.algorithm} ${wanted.votes}` },
  );
};

const keyIsPrivate = ({ address, database, probe: { keyMode } }: NodeSeen): CheckVerdict => {
  if (keyMode === null) return unknown({ why: 'the mode of key4.db could not be read' });
  const remark = 'Other users may have read the key, so rotate the certificates of the cluster afterwards.';
  const fix = commands(address, remark, `chmod 0660 ${database.path}/*`);
  return metIf(Number.parseInt(keyMode, 8) % 8 === 0, fix, { file: `${database.path}/key4.db`, mode: keyMode });
};

const isNotTheArbiter = ({ address, isRouted, probe, arbiter, instance }: NodeSeen): CheckVerdict => {
  if ('unreachable' in arbiter) return unreached(arbiter.unreachable);
  const guest = arbiterAmong(probe.guests ?? [], arbiter.hardwareIds);
  if (guest !== null) return failed(describeGuestArbiter(guest), { guest });
  if (arbiter.machineId === null || probe.machineId === null || probe.addresses.length === 0)
    return unknown({ why: 'the machine id or the addresses of the node or the arbiter could not be read' });
  const own = new Set([instance.host, ...arbiter.addresses].map(plainAddress));
  const shared = isRouted ? [] : probe.addresses.map(plainAddress).filter((address) => own.has(address));
  const isApart = shared.length === 0 && probe.machineId !== arbiter.machineId;
  if (isApart && probe.isPveClusterStopped) return unreached(pveClusterStopped(address));
  if (isApart && (probe.guests === null || (probe.guests.length > 0 && arbiter.hardwareIds.length === 0)))
    return unknown({ why: 'the guests of the cluster or the MAC addresses of the arbiter could not be read' });
  return metIf(
    isApart,
    'The arbiter runs on this node, so both fail together. Run "umpire move" with --to and an arbiter outside the cluster. If the machines are in fact different and one is a copy of the other, give it a new machine id (systemd-machine-id-setup).',
    { sharedAddresses: shared, sameMachineId: probe.machineId === arbiter.machineId },
  );
};

const routerIsApart = ({ address, probe: { routers, isPveClusterStopped } }: NodeSeen): CheckVerdict => {
  if (isPveClusterStopped) return unreached(pveClusterStopped(address));
  if (routers === null) return unknown({ why: 'the gateway or the guests of the cluster could not be read' });
  const guests = routers.map(({ name }) => name);
  if (guests[0] === undefined) return met({ guests });
  return failed(`${describeGuestRouter(guests[0])} Route the vote through a device outside the cluster.`, { guests });
};

const outlastsDevice = ({ address, probe: { config, sbd } }: NodeSeen): CheckVerdict => {
  if (sbd === null) return met({ sbd: 'does not depend on the device' });
  if (config === null) return unknown(NO_CONFIG);
  const { watchdog, sync, outlasts, setting } = sbdTimeouts(sbd, config.quorum.device);
  return metIf(
    outlasts,
    `The watchdog timeout of sbd on ${address} is ${watchdog} s, shorter than the device's sync_timeout of ${sync} s. Set ${setting} in /etc/default/sbd before sbd is started again. If sbd has already reset the nodes, off-board the cluster first.`,
    { watchdogSeconds: watchdog, syncSeconds: sync },
  );
};

const survivesDiskOutage = ({ address, probe: { config, sbdDisk } }: NodeSeen): CheckVerdict => {
  if (!sbdDisk) return met({ sbd: 'has no disk, or does not depend on the device' });
  if (config === null) return unknown(NO_CONFIG);
  const { watchdogSeconds } = sbdDisk;
  if (watchdogSeconds === null) return unknown({ why: 'sbd watches no disk' });
  const risk = diskOutageRisk(address, sbdDisk, config.quorum.device);
  return risk ? failed(risk, { watchdogSeconds }) : met({ watchdogSeconds });
};

/** The checks of each node of an onboarded cluster. */
export const NODE_CHECKS: readonly Check<NodeSeen>[] = [
  // With any other value, the device continues without TLS if qnetd does not offer it.
  { code: 'tls_in_config', check: tlsInFile },
  // The file may have been changed without a reload.
  { code: 'tls_in_corosync', check: tlsRunning },
  // This service does not watch the vote of any other qnetd.
  { code: 'device_points_at_instance', check: pointsAtInstance },
  {
    code: 'client_certificate_valid',
    // qnetd only notices an invalid certificate at the next connection.
    check: ({ database, rotation, now }) => ownCertificate(database, Nickname.clusterCert, byRunning(rotation), now),
  },
  // With the key, any machine can pose as the node.
  { code: 'key_file_private', check: keyIsPrivate },
  // The owner of such a CA could pose as the arbiter.
  { code: 'no_foreign_ca', check: ({ database }) => noForeignCa(database) },
  DEVICE_STARTS_AT_BOOT,
  ...SUPPORT_CHECKS,
  // A device with other values is worse than none.
  { code: 'device_as_counted', check: isAsCounted },
  {
    code: 'qdevice_version',
    // Older versions were never tested with this service.
    check: ({ address, probe }) => versionVerdict(address, 'corosync-qdevice', probe.packages.get('corosync-qdevice')),
  },
  {
    code: 'clock_right',
    // TLS checks the validity of certificates by the host’s own clock.
    check: ({ address, probe }) => clockVerdict(address, probe.clockOffsetMs, probe.clockMarginMs),
  },
  // Otherwise both fail together.
  { code: 'arbiter_apart', check: isNotTheArbiter },
  // A guest needs the quorum that the vote is meant to give (invariant 38).
  { code: 'router_apart', check: routerIsApart },
  // sbd does not trust a quorum that includes a device which may answer later than the watchdog waits.
  { code: 'sbd_outlasts_device', check: outlastsDevice },
  { code: 'sbd_survives_disk_outage', check: survivesDiskOutage },
];
