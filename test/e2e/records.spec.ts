import { expect, it, vi } from 'vitest';
import type { Finding, Tunnel } from '../../client/umpire.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import { codesOf, describeWorld, stepsOf, watched } from './world.ts';

const KEYS = '/root/.ssh/authorized_keys';
const SHARED = '/etc/pve/priv/authorized_keys';
const OPTIONS = 'from="10.77.0.0/16",no-agent-forwarding,environment="A=b c"';
const MOVED = '10.77.1.102';
const ANY = { 'if-match': '*' };
const PATIENCE = { timeout: 60_000, interval: 300 };

interface Credential {
  readonly id: string;
  readonly publicKey: string;
  readonly rotation: { readonly findings: unknown } | null;
}

describeWorld('Records', {}, (world) => {
  let cluster: { id: string; nodes: { id: string }[] };
  const expectDone = async (job: Record<string, unknown>) => {
    const ended = await world().client.run(job);
    expect(ended.state, stepsOf(ended)).toBe('done');
  };

  it('a cluster is registered from one address, and onboarded', async () => {
    const { client, inventory, lab } = world();
    const { nodes } = lab.cluster('pve');
    const { address, fingerprint } = lab.host('pve-2');
    const asked = { customerId: inventory.customerId, address };
    const { body } = await client.ask('POST', '/v1/clusters/discovery', asked);
    expect(body['findings']).toMatchObject([{ code: 'host_key_unconfirmed', params: { fingerprint } }]);
    expect(await client.post('/v1/clusters/discovery', { ...asked, hostKeys: [fingerprint] })).toMatchObject({
      name: 'pve',
      kind: 'pve',
      nodes: nodes.map((node) => ({ address: node.address, hostKey: { fingerprint: node.fingerprint } })),
    });
    const hostKeys = nodes.map((node) => node.fingerprint);
    cluster = await client.post('/v1/clusters', { ...asked, arbiterId: inventory.arbiterId, hostKeys });
    await expectDone({ kind: 'prepare-arbiter', arbiterId: inventory.arbiterId });
    await expectDone({ kind: 'onboard', clusterId: cluster.id });
  });

  it('a node whose sshd moves to another address is found once it is named, and its certificate is renewed again', async () => {
    const { client, inventory, lab } = world();
    const first = lab.host('pve-1');
    const address = MOVED;
    await lab
      .host('pve-2')
      .run(
        `ip addr add ${address}/16 dev eth0 && sed -i '1i ListenAddress ${address}' /etc/ssh/sshd_config && systemctl restart ssh`,
      );
    const rotate = { kind: 'rotate', clusterId: cluster.id };
    expect(codesOf((await client.ask('POST', '/v1/jobs', rotate)).body['findings'])).toContain(
      'ssh_connection_refused',
    );
    await first.run(`sed -i '1i ${address} pve-2' /etc/hosts`);
    const asked = { customerId: inventory.customerId, address: first.address };
    // sshd no longer listens at the ring address, so the first node cannot vouch for the host.
    expect(codesOf((await client.post('/v1/clusters/discovery', asked))['findings'])).toContain('node_not_vouched');
    const named = { otherNodes: [{ address }], hostKeys: [lab.host('pve-2').fingerprint] };
    const found = await client.post('/v1/clusters/discovery', { ...asked, ...named });
    expect(found['nodes']).toMatchObject([{ address: first.address }, { address }]);
    const path = `/v1/clusters/${cluster.id}/nodes/${cluster.nodes[1]?.id ?? ''}`;
    expect((await client.ask('PATCH', path, { address }, ANY)).status).toBe(200);
    await expectDone(rotate);
  });

  it('the SSH key is rotated despite a read-only file and kill -9; options, other lines and links stay (invariants 1, 8)', async () => {
    const { client, inventory, lab, service } = world();
    const { nodes } = lab.cluster('pve');
    const path = `/v1/ssh-credentials/${inventory.credentialId}`;
    const credential = () => client.get<Credential>(path);
    const { publicKey: old } = await credential();
    const fileWith = (key: string) => `# ${old}\n${OPTIONS} ${key}\nssh-ed25519 AAAAother root@pve-1\n`;
    await lab.host('pve-1').writeFile(SHARED, fileWith(old), 0o600);
    await lab.arbiter.run('mount --bind -o ro /root/.ssh /root/.ssh');
    await watched(world(), ['pve'], async () => {
      await client.post(`${path}/rotation`);
      await expect
        .poll(async () => codesOf((await credential()).rotation?.findings), PATIENCE)
        .toEqual(['authorized_keys_not_written']);
      await lab.arbiter.run('umount /root/.ssh');
      await client.post(`${path}/rotation`);
      await expect.poll(async () => (await credential()).publicKey, { ...PATIENCE, interval: 20 }).not.toBe(old);
      await service.kill();
      await service.restart();
      expect((await credential()).rotation).toMatchObject({ phase: 'removing' });
      await expect.poll(async () => (await credential()).rotation, PATIENCE).toBeNull();
    });
    const { publicKey } = await credential();
    expect(await lab.arbiter.readFile(KEYS)).toBe(`${publicKey}\n`);
    for (const node of nodes)
      expect((await node.run(`readlink ${KEYS}; cat ${KEYS}`)).stdout).toBe(`${SHARED}\n${fileWith(publicKey)}`);
    await expectDone({ kind: 'verify', clusterId: cluster.id });
  });

  it('the file of a user with sudo keeps its owner and mode', async () => {
    const { client, inventory, lab } = world();
    const { id, publicKey } = await client.post<Credential>('/v1/ssh-credentials', {
      name: 'sudo',
      user: 'umpire',
      generate: true,
    });
    const file = '~umpire/.ssh/authorized_keys';
    await lab.arbiter.run(`printf %s '${publicKey}' >${file} && chown umpire ${file} && chmod 640 ${file}`);
    await client.ask('PATCH', `/v1/arbiters/${inventory.arbiterId}`, { credentialId: id }, ANY);
    await client.post(`/v1/ssh-credentials/${id}/rotation`);
    const credential = () => client.get<Credential>(`/v1/ssh-credentials/${id}`);
    await expect.poll(async () => (await credential()).rotation, PATIENCE).toBeNull();
    const { stdout } = await lab.arbiter.run(`stat -c '%U %a' ${file}; cat ${file}`);
    expect(stdout).toBe(`umpire 640\n${(await credential()).publicKey}\n`);
  });

  /** Lets the service in, as a person would. @returns what the shared file holds apart from that key */
  const authorize = async (): Promise<string> => {
    const { client, inventory, lab } = world();
    const { publicKey } = await client.get<Credential>(`/v1/ssh-credentials/${inventory.credentialId}`);
    const others = `# ${publicKey}\nssh-ed25519 AAAAother root@pve-1\n`;
    await lab.host('pve-1').writeFile(SHARED, `${OPTIONS} ${publicKey}\n${others}${publicKey}\n`, 0o600);
    return others;
  };
  const register = async (): Promise<string> => {
    const { inventory, lab } = world();
    const nodes = [inventory.nodeOf(lab.host('pve-1')), { ...inventory.nodeOf(lab.host('pve-2')), address: MOVED }];
    return inventory.register('pve', { nodes });
  };
  const expectKeys = async (text: string): Promise<void> => {
    for (const node of world().lab.cluster('pve').nodes)
      await expect
        .poll(async () => (await node.run(`readlink ${KEYS}; cat ${KEYS}`)).stdout, PATIENCE)
        .toBe(`${SHARED}\n${text}`);
  };

  it('an off-boarding offers to remove the key, and then does so last, from the file that the nodes share (invariant 1)', async () => {
    const { client } = world();
    const others = await authorize();
    const asked = { kind: 'offboard', clusterId: cluster.id };
    const { findings } = await client.post<{ findings: Finding[] }>('/v1/jobs', { ...asked, dryRun: true });
    const offer = findings.find(({ code }) => code === 'key_not_removed')?.action?.request?.body ?? {};
    const { result: job } = await watched(world(), ['pve'], () => client.run(offer));
    expect(job.state, stepsOf(job)).toBe('done');
    expect(job.steps.slice(-2)).toMatchObject([1, 2].map(() => ({ name: 'remove-key', finding: null })));
    await expectKeys(others);
    expect(await client.post(`/v1/clusters/${cluster.id}/removal`)).toMatchObject({ findings: [] });
  });

  it('deleting a cluster removes the key; without quorum it names the command that does', async () => {
    const { client, lab } = world();
    const others = await authorize();
    expect((await client.ask('POST', `/v1/clusters/${await register()}/removal`)).status).toBe(200);
    await expectKeys(others);

    await authorize();
    const removal = `/v1/clusters/${await register()}/removal`;
    const untilQuorate = async (answer: string) => {
      for (const node of lab.cluster('pve').nodes)
        await expect
          .poll(async () => (await node.run('corosync-quorumtool -s || :')).stdout, PATIENCE)
          .toMatch(new RegExp(`Quorate: +${answer}`));
    };
    await lab.partition(['pve-1'], ['pve-2']);
    await untilQuorate('No');
    const { findings } = await client.post<{ findings: Finding[] }>(removal);
    expect(findings).toMatchObject(
      [1, 2].map(() => ({ code: 'key_left_on_node', message: expect.stringContaining('read-only') as string })),
    );
    await lab.heal();
    await untilQuorate('Yes');
    await lab.host('pve-2').run(findings[1]?.action?.command ?? 'false');
    await expectKeys('ssh-ed25519 AAAAother root@pve-1\n');
  });

  it('nodes that call in lose the key, then their tunnels; a tunnel that stays is named', async () => {
    const { client, inventory, lab, service } = world();
    const { nodes } = lab.cluster('pve');
    const { customerId } = await inventory.another('Behind a router');
    await service.restart({ UMPIRE_TUNNEL_ADDRESS: `${CONTROLLER_ADDRESS}:2222` });
    const tunnels = async () => (await client.get<{ items: Tunnel[] }>('/v1/tunnels')).items;
    const callIn = async (): Promise<string> => {
      const { lines } = await client.post<{ lines: string[] }>('/v1/invitations', { customerId });
      for (const [at, node] of nodes.entries()) await node.run(lines[at] ?? 'false');
      const listed = (await tunnels()).toReversed().map(({ id, address, fingerprint, credentialId }) => ({
        via: id,
        address,
        credentialId,
        hostKeyFingerprint: fingerprint,
      }));
      return inventory.register('pve', { customerId, nodes: listed });
    };
    const expectGone = async (): Promise<void> => {
      expect(await tunnels()).toEqual([]);
      await expectKeys('ssh-ed25519 AAAAother root@pve-1\n');
      const traces = 'systemctl is-active umpire-tunnel; ls /etc /etc/systemd/system | grep umpire-tunnel || :';
      for (const node of nodes)
        await expect.poll(async () => (await node.run(traces)).stdout, PATIENCE).toBe('inactive\n');
    };

    const clusterId = await callIn();
    const job = await inventory.offboard(clusterId, { removeKey: true });
    const steps = ['remove-key', 'remove-key', 'remove-tunnel', 'remove-tunnel'];
    expect(job.steps, stepsOf(job)).toMatchObject(steps.map((name) => ({ name, state: 'done', finding: null })));
    await expectGone();
    expect(await client.post(`/v1/clusters/${clusterId}/removal`)).toMatchObject({ findings: [] });

    const removal = `/v1/clusters/${await callIn()}/removal`;
    await lab.host('pve-2').run('systemctl stop umpire-tunnel');
    const { findings } = await client.post<{ findings: Finding[] }>(removal);
    expect(codesOf(findings)).toEqual(['key_left_on_node', 'tunnel_left_on_node']);
    for (const { action } of findings) await lab.host('pve-2').run(action?.command ?? 'false');
    await expectGone();
  });

  it('a cluster that has left can be onboarded again', async () => {
    const { client } = world();
    await authorize();
    cluster = await client.get(`/v1/clusters/${await register()}`);
    await expectDone({ kind: 'onboard', clusterId: cluster.id });
  });

  it('a cluster is forgotten once it no longer votes; qnetd then refuses it, and its customer can be erased (invariant 27)', async () => {
    const { client, inventory, lab } = world();
    const forget = `/v1/clusters/${cluster.id}/forget`;
    expect(codesOf((await client.ask('POST', forget)).body['findings'])).toContain('still_voting');
    for (const node of lab.cluster('pve').nodes) await node.run('systemctl stop corosync-qdevice');
    await vi.waitFor(async () => {
      const report = await client.post(forget, { dryRun: true });
      expect(report, JSON.stringify(report['findings'])).toMatchObject({ allowed: true });
    }, PATIENCE);
    expect((await client.post(forget))['certificateIds']).toHaveLength(2);
    // Two more are from the off-boarding.
    await expect
      .poll(async () => (await client.get('/v1/certificates?state=revoked'))['items'], PATIENCE)
      .toHaveLength(4);
    await lab.host('pve-1').run('systemctl start corosync-qdevice');
    await expect
      .poll(async () => (await lab.arbiter.run('journalctl -t corosync-qnetd -n 20')).stdout, PATIENCE)
      .toContain('not trusted');
    expect((await client.get(`/v1/alerts?state=open&clusterId=${cluster.id}`))['items']).toEqual([]);
    await client.post(`/v1/customers/${inventory.customerId}/erasure`, { name: 'Example GmbH' });
  });
});
