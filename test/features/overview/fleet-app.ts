import type { State } from '../../../src/votes/rules/vote-state.ts';
import { startApp, type TestApp, type TestOptions } from '../app.ts';
import { created, FINGERPRINT } from '../changes/jobs-app.ts';
import type { Start } from '../each-database.ts';
import { putState, takeForOnboarded } from '../vote-rows.ts';

/** customer, cluster, state of its vote; in order of registration. */
const CLUSTERS = [
  ['Bäckerei Hansen', 'hansen-pve', 'at-risk'],
  ['Bäckerei Hansen', 'hansen-lab', null],
  ['Spedition Krüger', 'lager-nord', 'ok'],
  ['Spedition Krüger', 'pve', 'lost'],
  ['100% Straße', 'pve', 'ok'],
] as const;

const VOTES = {
  ok: { expected: 3, total: 3, quorum: 2, qdevice: 1 },
  'at-risk': { expected: 3, total: 2, quorum: 2, qdevice: 1 },
  lost: { expected: 3, total: 1, quorum: 2, qdevice: 0 },
  unknown: null,
};

/** The service with three customers and five clusters, whose votes the test sets. */
export interface FleetApp extends TestApp {
  readonly arbiterId: string;
  /** By `customer` and by `customer/cluster`. */
  id(path: string): string;
  vote(path: string, state: State): Promise<void>;
}

export const startFleetApp = async (start: Start = startApp, options?: TestOptions): Promise<FleetApp> => {
  const app = await start(options);
  const credentialId = await created(app.admin, '/v1/ssh-credentials', {
    name: 'all hosts',
    isShared: true,
    user: 'root',
    generate: true,
  });
  const host = { credentialId, hostKeyFingerprint: FINGERPRINT };
  const arbiterId = await created(app.admin, '/v1/arbiters', { name: 'arb-fra-1', address: '192.0.2.2', ...host });
  const ids = new Map<string, string>();
  const id = (path: string): string => ids.get(path) ?? '';
  const vote = (path: string, state: State) =>
    putState(app, { clusterId: id(path), customerId: id(path.split('/')[0] ?? '') }, state, { votes: VOTES[state] });
  for (const [at, [customer, name, state]] of CLUSTERS.entries()) {
    const externalRefs = [{ system: 'psa', id: `K-${at}` }];
    if (!ids.has(customer))
      ids.set(customer, await created(app.admin, '/v1/customers', { name: customer, externalRefs }));
    const nodes = [1, 2].map((node) => ({
      address: `10.0.${at}.${node}`,
      credentialId,
      hostKeyFingerprint: `SHA256:${`${at}${node}`.padEnd(43, 'A')}`,
    }));
    const path = `${customer}/${name}`;
    ids.set(
      path,
      await created(app.admin, '/v1/clusters', {
        customerId: id(customer),
        arbiterId,
        name,
        kind: at === 0 ? 'pve' : 'corosync',
        nodes,
      }),
    );
    app.clock.advance(1_000);
    if (state !== null) await takeForOnboarded(app, id(path)).then(() => vote(path, state));
  }
  return { ...app, arbiterId, id, vote };
};
