import { heardPortsOf, ringOf } from '../../corosync/facts/ring.ts';
import { section } from '../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { error, type Finding } from '../../kernel/finding.ts';
import { distinctRandomInts } from '../../platform/crypto/random.ts';
import { hostFailure, type HostSession } from '../hosts/host-session.ts';
import { apartFromFirst, ringConflicts, type MembershipAnswer, type Conflict } from './rules/ring-conflicts.ts';

/** A host that is said to be a node of a cluster. */
export interface Claimant {
  readonly address: string;
  /** Corosync's node id on record. It counts only while corosync does not run on the host. */
  readonly nodeId: number | null;
  readonly session: HostSession;
}

export interface HostFailure<Host> {
  readonly host: Host;
  readonly finding: Finding;
}

export interface MembershipProof<Host> {
  readonly conflicts: readonly Conflict<Host>[];
  /** The hosts that took part, but are not shown to run with the first one. That is normal in a degraded cluster. */
  readonly apart: readonly Host[];
  /** The hosts that could not take part. */
  readonly failures: readonly HostFailure<Host>[];
}

/** Hosts stop as soon as they have heard each other. The second attempt is for a slow host, lost datagrams, or a port that was in use. */
const FIRST_WAIT_S = 2;
const SECOND_WAIT_S = 5;
/** Below the ports that Linux hands out by itself. */
const PORTS = [10_000, 32_768] as const;

/**
 * Tests whether these hosts are one running cluster: what each sends to the ring addresses of its members must arrive at the others.
 * Changes nothing.
 * @param nodeCount how many nodes the cluster should have, including any that are left out here
 */
export const proveOneCluster = async <Host extends Claimant>(
  hosts: readonly Host[],
  nodeCount: number = hosts.length,
): Promise<MembershipProof<Host>> => {
  if (hosts.length < 2) return { conflicts: [], apart: [], failures: [] };
  // Log in first, so that all scripts start at the same time.
  const unreachable = await failuresToOpen(hosts);
  const reached = hosts.filter((host) => !unreachable.some((failure) => failure.host === host));
  const first = await attempt(reached, nodeCount, FIRST_WAIT_S);
  const last = first.conflicts.length > 0 ? await attempt(reached, nodeCount, SECOND_WAIT_S) : first;
  return { ...last, failures: [...unreachable, ...last.failures] };
};

export const failuresToOpen = async <Host extends Claimant>(hosts: readonly Host[]): Promise<HostFailure<Host>[]> => {
  const failureOf = (host: Host): Promise<HostFailure<Host>[]> =>
    host.session.open().then(
      () => [],
      (thrown: unknown) => [{ host, finding: hostFailure(thrown) }],
    );
  return (await Promise.all(hosts.map(failureOf))).flat();
};

const attempt = async <Host extends Claimant>(
  hosts: readonly Host[],
  nodeCount: number,
  seconds: number,
): Promise<MembershipProof<Host>> => {
  if (hosts.length < 2) return { conflicts: [], apart: [], failures: [] };
  const ports = distinctRandomInts(hosts.length, ...PORTS);
  const results = await Promise.all(hosts.map((host, at) => ask(host, ports[at] ?? 0, ports, seconds)));
  const answers = results.filter((result) => 'heard' in result);
  return {
    conflicts: ringConflicts(answers, nodeCount),
    apart: apartFromFirst(answers),
    failures: results.filter((result) => 'finding' in result),
  };
};

const ask = async <Host extends Claimant>(
  host: Host,
  port: number,
  ports: readonly number[],
  seconds: number,
): Promise<MembershipAnswer<Host> | HostFailure<Host>> => {
  try {
    const args = [seconds, port, ...ports.filter((other) => other !== port)].map(String);
    const sections = await host.session.read(SCRIPTS.proveMembership, { args });
    const { exitCode, stderr } = section(sections, 'heard');
    if (exitCode !== 0) return { host, finding: notTested(host.address, stderr) };
    const ring = ringOf(sections);
    return { host, ring, nodeId: ring?.self ?? host.nodeId, port, heard: heardPortsOf(sections) };
  } catch (thrown) {
    return { host, finding: hostFailure(thrown) };
  }
};

const notTested = (address: string, stderr: string): Finding => {
  const detail = stderr.trim().split('\n')[0]?.slice(0, 200) ?? '';
  return error('membership_not_tested', address, { reason: 'cannot-run', detail });
};
