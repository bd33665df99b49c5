import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AuditKind } from '../../../../src/audit/rules/event.ts';
import { freePort } from '../../../machine/free-port.ts';
import { Signer } from '../../../unit/corosync/gate/signer.ts';
import { TestIssuer } from '../../access/issuer.ts';
import { startWorld, type World } from '../../access/world.ts';
import { TestClock, type Agent } from '../../app.ts';
import { created, FINGERPRINT, takeForPrepared } from '../../changes/jobs-app.ts';
import type { Start } from '../../each-database.ts';
import { addressOf, ARBITER_ADDRESS, CLUSTER_NAME } from '../../fake-cluster.ts';
import { FakeHosts } from '../../fake-hosts.ts';
import { vi } from 'vitest';
import { Steps } from '../../../../src/changes/engine/steps.ts';
import { closeVotePorts } from '../../failover/closed-ports.ts';
import { part } from '../../windows/restricted-app.ts';

/** Aurora and Borealis share an arbiter. Cirrus has two others, one behind a jump host, and uses the provider's key. */
export const CUSTOMERS = ['Aurora', 'Borealis', 'Cirrus'] as const;
export type Customer = (typeof CUSTOMERS)[number];

export interface Stage extends World {
  readonly anna: Agent;
  readonly annasId: string;
  /** An administrator of the identity provider. */
  readonly ben: Agent;
  readonly signer: Signer;
  /** Those of Cirrus. */
  readonly hosts: FakeHosts;
  readonly cirrus: Readonly<Record<'customerId' | 'clusterId' | 'arbiterId' | 'credentialId' | 'jumpHostId', string>>;
  /** The id in the answer to an earlier call, by its route. */
  readonly made: Record<string, string>;
}

/** One request. By default, it has the path and the body of its row in `route-table.ts`, for Aurora. */
export interface Call {
  readonly route: string;
  /** The event that it must leave, and parts of that event's values in the report. */
  readonly kind: AuditKind;
  readonly shows: readonly string[];
  /** By default Aurora. */
  readonly concerns?: readonly Customer[];
  readonly at?: (stage: Stage) => string;
  readonly body?: object | ((stage: Stage) => object);
  /** Makes the request possible. */
  readonly first?: (stage: Stage) => unknown;
}

export const call = (route: string, kind: AuditKind, shows: string | string[], more: Partial<Call> = {}): Call => ({
  route,
  kind,
  shows: [shows].flat(),
  ...more,
});

export const ALL = { concerns: CUSTOMERS } as const;
export const NOBODY = { concerns: [] } as const;
export const CIRRUS = { concerns: ['Cirrus'] } as const;
export const NORTH = { concerns: ['Aurora', 'Borealis'] } as const;

/** In every secret and note, so that the log can be searched for it. */
export const PRIVATE = 'for-nobody-else';
/** In the provider's reasons, which only its own log may have. */
export const PROVIDERS = 'for-the-provider';

export const fingerprint = (letter: string): string => `SHA256:${letter.repeat(42)}A`;

/** The path of what an earlier call has created. */
export const madeAt =
  (list: string, rest = '') =>
  ({ made }: Stage): string =>
    `${list}/${made[`post ${list}`]}${rest}`;

export const startStage = async (start: Start): Promise<Stage> => {
  const clock = new TestClock();
  const issuer = await TestIssuer.start(clock);
  const directory = mkdtempSync(join(tmpdir(), 'umpire-changes-'));
  const address = { host: '127.0.0.1', port: await freePort() };
  const config = {
    oidc: issuer.config([{ group: 'noc', scopes: ['admin'], customerId: null }]),
    backups: { directory: join(directory, 'backups'), everyHours: 24, days: 14 },
    tunnels: { address, key: 'first', server: { runs: 'here', ...address } },
  } as const;
  const world = await startWorld((options) => start({ clock, config: { ...options?.config, ...config } }));
  const { id, agent } = await world.tokenFor({ name: 'Anna', scopes: ['admin'] });
  const hosts = new FakeHosts(2, clock);
  return {
    ...world,
    hosts,
    cirrus: await addCirrus(world, hosts),
    anna: agent,
    annasId: id,
    ben: world.as(await issuer.token('ben', ['noc'])),
    signer: new Signer(directory, 'ben'),
    made: {},
    close: async () => {
      await world.close();
      await issuer.close();
      rmSync(directory, { recursive: true });
    },
  };
};

/** It answers like the fake arbiter. */
const STANDBY_ADDRESS = '10.77.0.9';

/** Only its hosts answer. */
const addCirrus = async (world: World, hosts: FakeHosts): Promise<Stage['cirrus']> => {
  const { admin, ssh } = world;
  const refuse = ssh.answer;
  ssh.answer = (target, options) => {
    if (target.address === STANDBY_ADDRESS)
      return hosts.connect({ ...target, address: ARBITER_ADDRESS as typeof target.address }, options);
    return target.address.startsWith('10.') ? hosts.connect(target, options) : refuse(target, options);
  };
  // No qnetd listens, and no test may dial these addresses.
  closeVotePorts();
  for (const name of ['probe-qnetd', 'prove-vote'])
    vi.spyOn(part(world, Steps).named(name), 'do').mockResolvedValue(null);
  const customerId = await world.customer('Cirrus');
  const key = { name: 'common', user: 'root', generate: true };
  const login = { credentialId: await created(admin, '/v1/ssh-credentials', key), hostKeyFingerprint: FINGERPRINT };
  const jumpHostId = await created(admin, '/v1/jump-hosts', { name: 'gate', address: 'gate.example', ...login });
  const arbiter = { name: 'east', address: ARBITER_ADDRESS, isolation: 'shared', ...login };
  const arbiterId = await created(admin, '/v1/arbiters', arbiter);
  await takeForPrepared(world, arbiterId);
  const nodes = [1, 2].map((number) => ({ address: addressOf(number), ...login }));
  const cluster = { customerId, arbiterId, name: CLUSTER_NAME, kind: 'corosync', nodes };
  const clusterId = await created(admin, '/v1/clusters', cluster);
  const behind = [1, 2].map((number) => ({ address: `behind-${number}.example`, ...login }));
  const west = await created(admin, '/v1/arbiters', { name: 'west', address: '192.0.2.6', via: jumpHostId, ...login });
  await created(admin, '/v1/clusters', { ...cluster, name: 'behind', arbiterId: west, nodes: behind });
  return { customerId, clusterId, arbiterId, jumpHostId, credentialId: login.credentialId };
};
