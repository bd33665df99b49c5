import { X509Certificate } from 'node:crypto';
import { expect } from 'vitest';
import {
  ARBITER_SECTIONS,
  INSTANCE_SECTIONS,
  rulesetOf,
  port,
  source,
  DROP,
  output,
} from '../../unit/conformance/rules/seen.ts';
import type { Agent } from '../app.ts';
import type { Start } from '../each-database.ts';
import { addressOf, ARBITER_ADDRESS } from '../fake-cluster.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';

export interface ShownCheck {
  readonly code: string;
  readonly result: string;
  readonly subject: string;
  readonly evidence: Record<string, unknown>;
  readonly mend: string | null;
  readonly since: string;
}

export interface ShownConformance {
  readonly subject: { kind: string; id: string; name: string };
  readonly checkedAt: string | null;
  readonly state: string;
  readonly qnetd: { readonly name: string; readonly shared: boolean; readonly checkedAt: string | null } | null;
  readonly checks: readonly ShownCheck[];
}

/** Only the nodes and the service can reach the port. */
const GUARDED = rulesetOf([
  [port(5403), source('!=', { set: [addressOf(1), addressOf(2), '10.77.0.1'] }), DROP],
  [{ match: { op: '==', left: { meta: { key: 'nfproto' } }, right: 'ipv6' } }, port(5403), DROP],
]);
const OLD = 'corosync-qnetd installed 3.0.0-1\n';

/** The service with an onboarded cluster, on hosts whose output the test controls. */
export interface ConformanceApp extends JobsApp {
  shown(kind: 'arbiters' | 'clusters', agent?: Agent): Promise<ShownConformance>;
  checkNow(kind: 'arbiters' | 'clusters'): Promise<ShownConformance>;
  /** Runs the checks that are due. */
  turn(): Promise<void>;
  /** Switches the arbiter to an old qnetd version, or back. */
  oldQnetd(isOld: boolean): void;
}

/** The checks that failed or are unknown. */
export const unmetIn = ({ checks }: ShownConformance): string[] =>
  checks.filter(({ result }) => result !== 'met').map(({ code, result }) => `${result} ${code}`);

const line = (nickname: string, trust: string, pem: string): string =>
  `${Buffer.from(nickname).toString('base64')} ${trust} ${new X509Certificate(pem).raw.toString('base64')}\n`;

export const startConformanceApp = async (start?: Start): Promise<ConformanceApp> => {
  const app = await startJobsApp(start ? { start } : {});
  const { hosts, admin } = app;
  expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
  const { nodes } = (await admin.get(`/v1/clusters/${app.clusterId}`).expect(200)).body as {
    nodes: { id: string; address: string }[];
  };
  const issued = (await admin.get('/v1/certificates').expect(200)).body.items as { nodeId: string; pem: string }[];
  for (const { id, address } of nodes) {
    const own = issued.find(({ nodeId }) => nodeId === id);
    hosts.cluster.databases.set(address, line('Cluster Cert', 'u,u,u', own?.pem ?? ''));
    const cmap = `quorum.device.net.host (str) = ${ARBITER_ADDRESS}\nquorum.device.net.tls (str) = required\n`;
    const packages = output('corosync-qdevice installed 3.0.3-1\n');
    hosts.printed.set(address, {
      packages,
      cmap: output(cmap),
      modes: output('660 /db/key4.db\n'),
      boot: output('ready'),
      keyDigest: output('none'),
    });
  }
  // The arbiter was never prepared here, so any certificate from its CA will do.
  hosts.cluster.databases.set(ARBITER_ADDRESS, line('QNetd Cert', 'u,u,u', issued[0]?.pem ?? ''));
  // The clock, machine id and addresses come from the fake host.
  const ofArbiter = without(ARBITER_SECTIONS, 'clock', 'machine', 'addresses');
  // The packages come from the fake host.
  const ofInstance = without(INSTANCE_SECTIONS, 'clock', 'machine', 'addresses', 'packages');
  const oldQnetd = (isOld: boolean): void => {
    const packages = isOld ? output(OLD) : (ARBITER_SECTIONS['packages'] ?? output(''));
    hosts.printed.set(ARBITER_ADDRESS, {
      ...ofArbiter,
      ...ofInstance,
      packages,
      ruleset: output(GUARDED),
    });
  };
  oldQnetd(false);
  const pathOf = (kind: 'arbiters' | 'clusters') =>
    `/v1/${kind}/${kind === 'arbiters' ? app.arbiterId : app.clusterId}/conformance`;
  return {
    ...app,
    oldQnetd,
    shown: async (kind, agent = admin) => (await agent.get(pathOf(kind)).expect(200)).body as ShownConformance,
    checkNow: async (kind) => (await admin.post(pathOf(kind)).send({}).expect(200)).body as ShownConformance,
    turn: () => app.tick('check-conformance'),
  };
};

/** Leaves out these sections, so that the host prints its defaults for them. */
export const without = <T>(sections: Readonly<Record<string, T>>, ...names: readonly string[]): Record<string, T> =>
  Object.fromEntries(Object.entries(sections).filter(([name]) => !names.includes(name)));
