import { readFile } from 'node:fs/promises';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { BASTION_PORT } from '../lab/site.ts';
import { until } from '../lab/waiting.ts';
import type { Client } from './client.ts';

/** The setting that lets the nodes of every kind of site call in. */
export const TUNNELS_ON = { UMPIRE_TUNNEL_ADDRESS: `${CONTROLLER_ADDRESS}:443` };

interface Row {
  readonly id: string;
}

export interface TunnelView extends Row {
  readonly hostname: string;
  readonly address: string;
  readonly sshPort: number;
  readonly fingerprint: string;
  readonly credentialId: string;
  readonly state: 'connected' | 'absent';
}

/** The fields of `POST /v1/clusters` that say how its nodes are reached. */
export interface Access {
  readonly via: string;
  readonly [field: string]: unknown;
}

export const tunnelsOf = async (client: Client, customerId: string): Promise<TunnelView[]> =>
  (await client.get<{ items: TunnelView[] }>(`/v1/tunnels?customerId=${customerId}`)).items;

/** Invites a customer, pastes one line into the shell of each node, and waits for their tunnels. */
export const callIn = async (client: Client, customerId: string, nodes: readonly LabHost[]): Promise<Access> => {
  const { lines } = await client.post<{ lines: string[] }>('/v1/invitations', { customerId, nodes: nodes.length });
  await Promise.all(nodes.map((node, index) => node.run(['bash', '-c', lines[index] ?? 'false'])));
  const connected = async (): Promise<TunnelView[]> =>
    (await tunnelsOf(client, customerId)).filter(({ state }) => state === 'connected');
  await until('all nodes have connected', async () => (await connected()).length === nodes.length, {
    withinMs: 60_000,
  });
  const [first, ...others] = (await connected()).toSorted((one, other) => one.hostname.localeCompare(other.hostname));
  if (!first) throw new Error('no node has connected');
  const placeOf = ({ id, address, sshPort }: TunnelView) => ({ via: id, address, sshPort });
  return { ...placeOf(first), credentialId: first.credentialId, otherNodes: others.map(placeOf) };
};

/** Registers the bastion of a site as its customer's jump host. */
export const addJumpHost = async (client: Client, customerId: string, lab: Lab, site: string): Promise<Access> => {
  const privateKey = await readFile(lab.privateKey, 'utf8');
  const credential = await client.post<Row>('/v1/ssh-credentials', {
    customerId,
    name: site,
    user: 'root',
    privateKey,
  });
  const jumpHost = await client.post<Row>('/v1/jump-hosts', {
    customerId,
    name: 'bastion',
    address: await lab.site(site).outsideAddress(),
    sshPort: BASTION_PORT,
    credentialId: credential.id,
    hostKeyFingerprint: lab.bastion(site).fingerprint,
  });
  const { nodes } = lab.cluster(site);
  const hostKeys = nodes.map(({ fingerprint }) => fingerprint);
  return { via: jumpHost.id, address: nodes[0]?.address, credentialId: credential.id, hostKeys };
};
