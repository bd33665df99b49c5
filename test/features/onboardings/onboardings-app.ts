import { vi } from 'vitest';
import type { Onboarding } from '../../../client/umpire.ts';
import { SshCredentials } from '../../../src/inventory/hosts/ssh-credentials.ts';
import { InvitationsStore } from '../../../src/inventory/tunnels/invitations.store.ts';
import { TunnelAccess } from '../../../src/inventory/tunnels/tunnel-access.ts';
import { TunnelsStore } from '../../../src/inventory/tunnels/tunnels.store.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { fingerprintOfKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { hashToken } from '../../../src/platform/crypto/token-hash.ts';
import type { Agent } from '../app.ts';
import { eventually, startJobsApp, type JobsApp, type Wishes } from '../changes/jobs-app.ts';
import { addressOf } from '../fake-cluster.ts';
import { tokenIn } from '../inventory/tunnels/calling-node.ts';
import { freePort } from '../../machine/free-port.ts';

export const PATH = '/v1/onboardings';

const blobOf = (node: number): string => btoa(`the host key of node ${node}`);
export const keyOfNode = (node: number): string => fingerprintOfKey(blobOf(node));

/** The service with a tunnel server and an arbiter. The cluster on its fake hosts is not registered. */
export const startUnregistered = async (wishes: Wishes = {}): Promise<JobsApp> => {
  const address = { host: '127.0.0.1', port: await freePort() };
  const tunnels = { address, key: 'first', server: { runs: 'here', ...address } } as const;
  const app = await startJobsApp({ ...wishes, app: { config: { ...wishes.app?.config, tunnels } } });
  await app.admin.post(`/v1/clusters/${app.clusterId}/removal`).send({ keepKey: true }).expect(200);
  for (const { id, address: at } of app.hosts.cluster.nodes) {
    app.ssh.shown.set(at, keyOfNode(id));
    app.hosts.ringKeys.set(id, blobOf(id));
  }
  vi.spyOn(TunnelAccess.prototype, 'states').mockImplementation((ids) => Promise.resolve(ids.map(() => 'connected')));
  return app;
};

/** Stores what a node's enrolment would. */
export const runLine = async ({ umpire, database, clock }: JobsApp, line: string, node: number): Promise<void> => {
  const store = umpire.app.get(TunnelsStore);
  const lines = umpire.app.get(InvitationsStore);
  const tokenHash = hashToken(tokenIn(line));
  const stored = await lines.findLine(database.read, tokenHash);
  if (!stored) throw new Error('this is not the line of an invitation');
  const { customerId, invitationId, hostLimit, expiresAt } = stored;
  const credential = await umpire.app
    .get(SshCredentials)
    .ofCustomer({ scope: EVERYTHING, actor: THE_SERVICE }, customerId);
  const host = { hostname: `node-${node}`, address: addressOf(node), sshPort: 22, fingerprint: keyOfNode(node) };
  const id = randomUUIDv7();
  const rest = { credentialId: credential.id, wasUsed: false, version: 1, enrolledAt: clock.now() };
  const waitsUntil = hostLimit === null ? null : expiresAt;
  await database.write(async (tx) => {
    await store.insert(tx, { id, customerId, invitationId, ...host, ...rest, waitsUntil });
    if (hostLimit === null) await lines.spendLine(tx, tokenHash, id);
  });
};

export const requestsOf = (agent: Agent) => {
  const post = async (path: string, body: object, status: number): Promise<Onboarding> => {
    const answer = await agent.post(`${PATH}${path}`).send(body);
    if (answer.status !== status) throw new Error(`${path}: ${answer.status} ${answer.text}`);
    return answer.body as Onboarding;
  };
  const get = async ({ id }: Onboarding) => (await agent.get(`${PATH}/${id}`).expect(200)).body as Onboarding;
  return {
    get,
    create: (body: object) => post('', body, 201),
    next: ({ id }: Onboarding, body: object = {}) => post(`/${id}/continue`, body, 200),
    invite: ({ id }: Onboarding) => post(`/${id}/invite`, {}, 200),
    approve: ({ id, plan }: Onboarding) => post(`/${id}/approve`, { confirmed: plan?.outline }, 200),
    afterJob: (onboarding: Onboarding) =>
      eventually(
        () => get(onboarding),
        ({ stage }) => stage !== 'running' && stage !== 'preparing',
      ),
  };
};
