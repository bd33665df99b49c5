import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { nodeId } from '../../kernel/names.ts';
import type { Algorithm, TieBreaker } from '../tools/qnetd-tool.ts';
import { numberAt, type Cmap } from './cmap.ts';
import { signedNumber } from './number.ts';

/** `quorum.device` as it will be in force, defaults filled in (corosync-qdevice(8)). */
export interface ConfDevice {
  readonly model: string;
  /** null when not written: votequorum then gives the device one vote less than there are nodes. */
  readonly votes: number | null;
  readonly timeoutMs: number;
  readonly syncTimeoutMs: number;
  readonly heuristics: 'off' | 'on' | 'sync';
  /** null unless the model is `net`. */
  readonly net: DeviceNet | null;
}

/** `quorum.device.net` */
export interface DeviceNet {
  /** As written: a name or an address. */
  readonly host: string;
  readonly port: number;
  readonly tls: 'off' | 'on' | 'required';
  readonly algorithm: Algorithm;
  readonly tieBreaker: TieBreaker;
  /** null when not written: 0.8 of the timeout. */
  readonly connectTimeoutMs: number | null;
  readonly forceIpVersion: 0 | 4 | 6;
  readonly keepActivePartitionTieBreaker: boolean;
}

/** QNETD_DEFAULT_HOST_PORT (corosync-qdevice, qnet-config.h) */
export const DEFAULT_PORT = 5403;
/** VOTEQUORUM_QDEVICE_DEFAULT_TIMEOUT and …_SYNC_TIMEOUT (corosync/votequorum.h) */
const DEFAULT_TIMEOUT_MS = 10_000;
export const DEFAULT_SYNC_TIMEOUT_MS = 30_000;

/** Parses the text of a key; null if corosync-qdevice would refuse it. */
type Reader<T> = (text: string) => T | null;

/**
 * @returns the device, null when there is none, or what corosync-qdevice would refuse at its start
 * (qdevice-net-instance.c:qdevice_net_instance_init_from_cmap, qdevice-instance.c)
 */
export const readDevice = (cmap: Cmap): Result<ConfDevice | null> => {
  if (![...cmap.keys()].some((path) => path.startsWith('quorum.device.'))) return succeed(null);
  const model = cmap.get('quorum.device.model')?.text ?? '';
  const findings: Finding[] = model === '' ? [error('device_model_missing', 'quorum.device')] : [];
  const heuristics = keyReader(cmap, findings)('heuristics.mode', 'off', toOnOffOr('sync'), 'on, off or sync');
  const net = model === 'net' ? readNet(cmap) : succeed(null);
  if (findings.length > 0 || !net.ok) return fail(...findings, ...net.findings);
  return succeed({
    model,
    votes: numberAt(cmap, 'quorum.device.votes'),
    timeoutMs: numberAt(cmap, 'quorum.device.timeout') ?? DEFAULT_TIMEOUT_MS,
    syncTimeoutMs: numberAt(cmap, 'quorum.device.sync_timeout') ?? DEFAULT_SYNC_TIMEOUT_MS,
    heuristics,
    net: net.value,
  });
};

const readNet = (cmap: Cmap): Result<DeviceNet> => {
  const findings: Finding[] = [];
  const read = keyReader(cmap, findings);
  const net: DeviceNet = {
    host: read('net.host', '', toText, 'a name or an address'),
    port: read('net.port', DEFAULT_PORT, toNumber(1, 65_535), 'a port, 1 to 65535'),
    tls: read('net.tls', 'on', toOnOffOr('required'), 'on, off or required'),
    algorithm: read('net.algorithm', 'ffsplit', toAlgorithm, 'ffsplit or lms'),
    tieBreaker: read('net.tie_breaker', 'lowest', toTieBreaker, 'lowest, highest or a node id'),
    connectTimeoutMs: read('net.connect_timeout', null, toNumber(1_000, 120_000), '1000 to 120000 ms'),
    forceIpVersion: read('net.force_ip_version', 0, toIpVersion, '0, 4 or 6'),
    keepActivePartitionTieBreaker: read('net.keep_active_partition_tie_breaker', true, toSwitch, 'on or off'),
  };
  if (findings.length > 0) return fail(...findings);
  return net.host === '' ? fail(error('device_host_missing', 'quorum.device.net.host')) : succeed(net);
};

/** Reads keys of the device, and adds to `findings` for each value that is not allowed. */
const keyReader =
  (cmap: Cmap, findings: Finding[]) =>
  <T, const U>(key: string, ifAbsent: U, reader: Reader<T>, allowed: string): T | U => {
    const path = `quorum.device.${key}`;
    const stored = cmap.get(path);
    if (!stored) return ifAbsent;
    const value = reader(stored.text);
    if (value === null) findings.push(error('device_value_not_allowed', path, { line: stored.line, allowed }));
    return value ?? ifAbsent;
  };

const toText: Reader<string> = (text) => (text === '' ? null : text);

const toNumber =
  (min: number, max: number): Reader<number> =>
  (text) => {
    const number = signedNumber(text);
    return number !== null && number >= min && number <= max ? Number(number) : null;
  };

/** utils.c:utils_parse_bool_str, which ignores case. */
const toSwitch: Reader<boolean> = (text) => {
  if (/^(yes|on|1)$/i.test(text)) return true;
  return /^(no|off|0)$/i.test(text) ? false : null;
};

const toOnOffOr =
  <const Word extends string>(word: Word): Reader<'on' | 'off' | Word> =>
  (text) => {
    if (text.toLowerCase() === word) return word;
    const on = toSwitch(text);
    return on === null ? null : on ? 'on' : 'off';
  };

const ALGORITHMS: readonly Algorithm[] = ['test', 'ffsplit', '2nodelms', 'lms'];
const toAlgorithm: Reader<Algorithm> = (text) => ALGORITHMS.find((algorithm) => algorithm === text) ?? null;

const toTieBreaker: Reader<TieBreaker> = (text) =>
  text === 'lowest' || text === 'highest' ? text : nodeId(Number(signedNumber(text) ?? 0n));

const IP_VERSIONS = [0, 4, 6] as const;
const toIpVersion: Reader<DeviceNet['forceIpVersion']> = (text) => {
  const number = signedNumber(text);
  return IP_VERSIONS.find((version) => number === BigInt(version)) ?? null;
};
